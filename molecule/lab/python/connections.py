# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""TCP connections that must survive an operation."""

from contextlib import contextmanager

from lab import comes_true, host


@contextmanager
def background(name, unit, script):
    """Run a shell script on a host, with its output in /run/UNIT."""
    host(name).check_output(f"rm -f /run/{unit}")
    host(name).check_output(f"systemd-run --quiet --collect --unit={unit} --property=StandardOutput=truncate:/run/{unit} sh -c %s", script)
    try:
        yield
    finally:
        host(name).run(f"systemctl stop {unit}")


@contextmanager
def staying_open(client, server, address, port):
    """Fail unless one connection carries data before and after the block. Each end is a host and a namespace, which may be empty."""
    in_client, in_server = (f"ip netns exec {netns}" if netns else "" for _name, netns in (client, server))
    label = f"The connection from {client} to {address}:{port}"

    def received():
        return int(host(server[0]).run(f"stat -c %s /run/receiver-{port}").stdout or 0)

    def evidence():
        """Tell a missing route or a reset, which the client reports, from lost packets, which leave a half-open socket."""
        sender = f"journalctl --no-pager --lines=5 --unit=sender-{port}; {in_client} ss -tani dport = :{port}"
        receiver = f"journalctl --no-pager --lines=5 --unit=receiver-{port}; {in_server} ss -tani sport = :{port}"
        return f"Client:\n{host(client[0]).run(sender).stdout}Server:\n{host(server[0]).run(receiver).stdout}"

    with background(server[0], f"receiver-{port}", f"exec {in_server} nc -d -l {port}"):
        assert comes_true(lambda: host(server[0]).check_output(f"{in_server} ss -Hltn sport = :{port}"))
        with background(client[0], f"sender-{port}", f"while echo data; do sleep 0.5; done | {in_client} nc {address} {port}"):
            assert comes_true(received), f"{label} did not open.\n{evidence()}"
            yield
            before = received()
            assert comes_true(lambda: received() > before, 60), f"{label} did not survive.\n{evidence()}"
