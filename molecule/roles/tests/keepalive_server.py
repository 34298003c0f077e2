# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An HTTP/1.1 server for the current directory. If that has a file named broken at the start, it answers every request with an error."""

import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

IS_BROKEN = Path("broken").exists()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        is_download = self.path == "/download"
        lines = [f"{number + 1}\n" for number in range(int(sys.argv[1]))] if is_download else [Path("index.html").read_text("utf-8")]
        self.send_response(500 if IS_BROKEN else 200)
        self.send_header("Content-Length", str(sum(map(len, lines))))
        self.end_headers()
        for line in lines:
            self.wfile.write(line.encode())
            # The end of a download must not already be in the socket buffers.
            time.sleep(0.5 if is_download else 0)


if __name__ == "__main__":
    ThreadingHTTPServer(("", 80), Handler).serve_forever()
