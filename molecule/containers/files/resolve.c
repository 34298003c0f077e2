// SPDX-FileCopyrightText: overlay.ovn contributors
// SPDX-License-Identifier: GPL-3.0-or-later

// Print the first IPv4 address of a name. Linked with musl, this resolves names as Alpine images do.
#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>

int main(int argc, char **argv) {
    struct addrinfo hints = {.ai_family = AF_INET}, *found;
    if (argc != 2 || getaddrinfo(argv[1], NULL, &hints, &found))
        return 1;
    puts(inet_ntoa(((struct sockaddr_in *)found->ai_addr)->sin_addr));
}
