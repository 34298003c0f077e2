# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: CI

on:
  push:
    branches: [main]
  pull_request:
  # The release workflow publishes nothing until these tests pass.
  workflow_call:
  # New releases of ansible-core and Debian's packages can break an unchanged collection.
  schedule:
    - cron: "17 4 * * 1"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - target: lint
            options: --init
          - target: sanity CORE=oldest
            options: --init
          - target: sanity
            options: --init
          - target: sanity CORE=newest
            options: --init
          # The unit tests create network namespaces and mounts, and need an init process to reap the daemons that they stop.
          - target: unit
            options: --init --privileged
          # The lab's hosts are Podman containers with systemd. They need cgroups, and storage outside the job's overlay file system.
          - target: molecule
            options: --init --privileged --cgroupns=host --volume /var/lib/containers
    # The test tools download OVN from Debian. Older releases of ansible-core use the Python of Debian 12.
    container:
      image: python:3.15-slim-bookworm
      options: ${{ matrix.options }}
    steps:
      # Without Git, the checkout action downloads an archive, in which the tools cannot run git ls-files.
      - name: Install Git, Make and Debian's Python
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends ca-certificates git make procps python3 python3-venv
        env:
          DEBIAN_FRONTEND: noninteractive

      - name: Check out the repository
        uses: actions/checkout@v6
        with:
          persist-credentials: false
          # A unit test compares the product with the latest release.
          fetch-depth: 0

      - name: Allow root to use the runner's Git checkout
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"

      - name: Run make ${{ matrix.target }}
        run: make ${{ matrix.target }}

      - name: Print the logs of failed test steps
        if: failure()
        run: tail --verbose --lines=+1 .cache/log/step.*

  # Runs on the runner itself, to use Ubuntu's own kernel, packages and Docker.
  quick-start:
    name: quick start on ${{ matrix.runner }}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    # Remove this line when the job has passed once.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-22.04, ubuntu-24.04, ubuntu-26.04]
    steps:
      - name: Check out the repository
        uses: actions/checkout@v6
        with:
          persist-credentials: false

      - name: Install the additional kernel modules, if the kernel has such a package
        run: |
          sudo apt-get update
          package=linux-modules-extra-$(uname -r)
          if apt-cache show "$package" >/dev/null 2>&1; then sudo apt-get install --yes "$package"; fi

      - name: Test the quick start
        run: tests/tools/quick-start --local

      - name: Print the logs of OVN and Open vSwitch
        if: failure()
        run: sudo sh -c 'tail --verbose --lines=100 /var/log/ovn/*.log /var/log/openvswitch/*.log'
