# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash

# The functions that build the lab's images. The caller sets LAB_SUITE, LAB_BASE and the scratch directory CACHE.
name=localhost/overlay-ovn-lab
image_dir=$(dirname "${BASH_SOURCE[0]}")/image

inputs() { # what an image is made from, as one number
    { echo "$LAB_SUITE"; cd "$image_dir" && find . -type f -print0 | sort -z | xargs -0 sha256sum; } | sha256sum | cut -c1-16
}

label() { podman image inspect --format '{{ index .Labels "overlay.ovn.inputs" }}' "$1" 2>/dev/null || true; }

pull_root() { # REFERENCE SECONDS
    local had
    had=$(podman image exists "$1" && echo yes || echo no)
    [ "$had" = yes ] || timeout "$2" podman pull --quiet "$1" || return 1
    podman tag "$1" "$name-root:$LAB_SUITE"
    [ "$had" = yes ] || podman untag "$1" "$1" || true
}

bootstrap_root() { # [MIRROR]
    local tar=$CACHE/lab-root-$LAB_SUITE.tar rc=0
    mmdebstrap --quiet --mode=root --variant=apt "$LAB_SUITE" - "$@" > "$tar" &&
        podman import --quiet "$tar" "$name-root:$LAB_SUITE" || rc=$?
    rm -f "$tar"
    return "$rc"
}

build_root() { # [MIRROR]
    podman image exists "$name-root:$LAB_SUITE" && return
    mkdir -p "$CACHE"
    case $LAB_BASE in
        auto) pull_root "docker.io/library/debian:$LAB_SUITE-slim" 20 || bootstrap_root "$@" ;;
        debootstrap) bootstrap_root "$@" ;;
        *) pull_root "$LAB_BASE" 600 ;;
    esac
}

podman_build() { # ARGUMENT...: with the machine's way to its mirror
    local proxy=$CACHE/lab-apt-proxy
    { apt-config dump 2>/dev/null | grep -iE '^Acquire::[a-z]+::Proxy' || true; } > "$proxy"
    podman --runtime runc build --quiet --isolation chroot --network host --volume "$proxy:/etc/apt/apt.conf.d/00lab-proxy:ro" "$@"
}

build() { # TARGET IMAGE
    [ "$(label "$2")" = "$(inputs)" ] && return
    podman_build --target "$1" --build-arg "ROOT=$name-root:$LAB_SUITE" --label "overlay.ovn.inputs=$(inputs)" --tag "$2" "$image_dir"
}
