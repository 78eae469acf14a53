# For whoever hosts this repository on GitHub. This file has passed actionlint, and has never run.
name: tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The tests make networks and disks of their own, and the tools are those of Debian 12.
    container:
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - uses: actions/setup-node@v4
        with:
          node-version: 26
      - run: |
          git config --global --add safe.directory "$PWD"
          rustup component add clippy rustfmt
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends python3-pip python3-venv chromium chromium-driver
      - run: .ci/run

  # The tests with real processes need Linux. Here run those of the lower crates, and the whole job.
  desktop:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 120
    env:
      AWS_LC_SYS_PREBUILT_NASM: "1"
      PYTHONUTF8: "1"
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-python@v5
        with:
          python-version: "3.11"
      - run: rustup toolchain install 1.100 --profile minimal && rustup default 1.100
      - run: cargo test --locked -p allod-crypto -p allod-protocol -p allod-platform --lib
      - run: cargo test --locked -p allod-crypto -p allod-protocol --test vectors
      - run: cargo build --locked --release
      - run: python tests/systems/job.py target/release/allod
