# A version's tag, such as v0.1.0, builds the downloads and attaches them to a draft release, which the owner publishes.
# It attests the files, runs no tests and hosts nothing. The book must never be served under the host name of the
# phone's app, whose data its scripts could then read: see docs/reference/publish.md.
# This file has passed actionlint, and has never run.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The packages and the image take the C library of Debian 12.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: cargo xtask check-tag "$GITHUB_REF_NAME"
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/tools book
      - run: cargo xtask book
      - run: cargo xtask release
      - run: cargo xtask image target/release/allod
      - run: rustup target add wasm32-unknown-unknown
      - run: apt-get update && apt-get install -y --no-install-recommends brotli
      - run: cargo xtask web
      - run: cargo xtask downloads
      - uses: actions/upload-artifact@v4
        with:
          name: downloads
          path: target/downloads
          if-no-files-found: error

  # Only this job may sign and write to the repository, and it runs none of the project's code or dependencies.
  draft:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: downloads
      - run: sha256sum --check SHA256SUMS
      - uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: SHA256SUMS
      - run: >-
          gh release create "$GITHUB_REF_NAME" ./* --repo "$GITHUB_REPOSITORY" --verify-tag --draft
          --title "Allod ${GITHUB_REF_NAME#v}"
          --notes "CHANGELOG.md says what this version does. To check a file, run: gh attestation verify FILE --repo $GITHUB_REPOSITORY"
        env:
          GH_TOKEN: ${{ github.token }}
