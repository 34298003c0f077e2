# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash

# Functions for the tools that compare the product with its releases. The working directory must be the top of the checkout.
PRODUCT=(plugins roles playbooks extensions meta)

latest_release() { sed -nE 's/^  ([0-9]+\.[0-9]+\.[0-9]+):.*/\1/p' changelogs/changelog.yaml | sort --version-sort | tail -n 1; }

is_unreleased() { # X.Y.Z: succeed if it is higher than every release
    printf '%s\n' "$(latest_release)" "$1" | sort --version-sort --unique --check=quiet
}

release_commit() { # X.Y.Z: print the commit that added it to the changelog, or nothing if there is none yet
    git log --format=%H -G"^  ${1//./\\.}:" -- changelogs/changelog.yaml | tail -n 1 | cut -c 1-8
}

same_product() { git diff --quiet "$@" -- "${PRODUCT[@]}" 2>/dev/null; } # COMMIT [COMMIT]: by default, compare with the working tree
