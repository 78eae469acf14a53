# Publishes the phone's app for whoever hosts this repository on GitHub. The pages need a custom domain, and must
# serve nothing else, not even the book: see docs/reference/publish.md.
# This file has passed actionlint, and has never run.
name: pages

on: workflow_dispatch

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    # As in release.yml, so that both give the same checksums. No third party's action runs in this job.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: rustup target add wasm32-unknown-unknown
      - run: apt-get update && apt-get install -y --no-install-recommends brotli
      - run: cargo xtask web && cat target/web/SHA256SUMS
      - uses: actions/upload-pages-artifact@v3
        with:
          path: target/web
      - uses: actions/upload-artifact@v4
        with:
          name: checksums
          path: target/web/SHA256SUMS
          if-no-files-found: error

  # Only this job may sign and publish, and it runs none of the project's code or dependencies.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    environment: github-pages
    permissions:
      pages: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: checksums
      - uses: actions/attest-build-provenance@v3
        with:
          subject-checksums: SHA256SUMS
      - uses: actions/deploy-pages@v4
