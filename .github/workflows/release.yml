# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
name: Release

on:
  push:
    tags: ["[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

env:
  TARBALL: overlay-ovn-${{ github.ref_name }}.tar.gz

jobs:
  test:
    name: Test the tagged commit
    uses: ./.github/workflows/ci.yml

  build:
    name: Build the tarball and the manual
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - name: Check out the repository
        uses: actions/checkout@v6
        with:
          persist-credentials: false

      - name: Check that the tag is the version of the collection
        run: |
          grep --quiet --line-regexp --fixed-strings "version: $GITHUB_REF_NAME" galaxy.yml ||
            { echo "galaxy.yml has another version than the tag $GITHUB_REF_NAME. Tag the result of make release."; exit 1; }

      - name: Install the Python that .python-version names
        uses: actions/setup-python@v6

      - name: Build the tarball
        run: |
          tests/tools/setup docs
          .venv/bin/ansible-galaxy collection build

      - name: Build the manual
        run: tests/tools/docsite

      - name: Store the tarball
        uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: ${{ env.TARBALL }}
          if-no-files-found: error

      - name: Store the manual
        uses: actions/upload-pages-artifact@v5
        with:
          path: .cache/docs/build/html

  release:
    name: Attach the tarball to a release
    needs: [build, test]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - name: Fetch the tarball
        uses: actions/download-artifact@v8
        with:
          name: tarball

      - name: Create the release unless it exists, and attach the tarball
        run: |
          if gh release view "$GITHUB_REF_NAME" >/dev/null; then
            gh release upload "$GITHUB_REF_NAME" "$TARBALL"
          else
            gh release create "$GITHUB_REF_NAME" "$TARBALL" --verify-tag --title "$GITHUB_REF_NAME" \
              --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
          fi
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}

  pages:
    name: Publish the manual
    needs: [build, test]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - name: Deploy the pages
        id: deployment
        uses: actions/deploy-pages@v5

  galaxy:
    name: Upload to Ansible Galaxy if a token is configured
    needs: release
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    env:
      # A condition cannot read a secret directly.
      HAS_TOKEN: ${{ secrets.GALAXY_TOKEN != '' }}
    steps:
      - name: Fetch the tarball
        if: env.HAS_TOKEN == 'true'
        uses: actions/download-artifact@v8
        with:
          name: tarball

      # Galaxy never accepts the same version again.
      - name: Check that the URLs are not placeholders
        if: env.HAS_TOKEN == 'true'
        run: |
          tar --extract --file "$TARBALL" MANIFEST.json
          if grep --fixed-strings .example/ MANIFEST.json; then
            echo "The URLs in galaxy.yml are placeholders. Replace them for the next version."
            exit 1
          fi

      - name: Upload the tarball
        if: env.HAS_TOKEN == 'true'
        run: pipx run --spec ansible-core ansible-galaxy collection publish --token "$GALAXY_TOKEN" "$TARBALL"
        env:
          GALAXY_TOKEN: ${{ secrets.GALAXY_TOKEN }}
