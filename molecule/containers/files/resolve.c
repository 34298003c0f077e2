// SPDX-FileCopyrightText: overlay.ovn contributors
// SPDX-License-Identifier: GPL-3.0-or-later

// Print the first address of a name. Linked with musl, this resolves names as Alpine images do.
#include <netdb.h>
#include <stdio.h>

int main(int argc, char **argv) {
    struct addrinfo hints = {.ai_family = AF_UNSPEC, .ai_socktype = SOCK_STREAM}, *found;
    char address[64];
    if (argc != 2 || getaddrinfo(argv[1], NULL, &hints, &found))
        return 1;
    if (getnameinfo(found->ai_addr, found->ai_addrlen, address, sizeof address, NULL, 0, NI_NUMERICHOST))
        return 1;
    puts(address);
}
