# Runs the tests that are too slow for each change. Each job calls one task, which you can also run yourself.
# This file has passed actionlint, and has never run.
name: weekly

on:
  schedule:
    - cron: "17 2 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    strategy:
      fail-fast: false
      matrix:
        group: [units, simulation, systems, shipped, web, checkout, phone, browser, redb, faults, network, mail, postgres, company, website, hosting, clients, processes]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    # The tests make networks and disks of their own, and the tools are those of Debian 12.
    container: &debian
      image: rust:1.100-bookworm
      options: --privileged --init
    steps:
      - &checkout
        uses: actions/checkout@v4
        with:
          # `long older` and `long update` build an earlier commit.
          fetch-depth: 0
      - &micromamba
        uses: mamba-org/setup-micromamba@add3a49764cedee8ee24e82dfde87f5bc2914462 # v2.0.7
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      - &node
        uses: actions/setup-node@v4
        with:
          node-version: 26
      - &tools
        run: |
          git config --global --add safe.directory "$PWD"
          rustup component add clippy rustfmt
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends python3-pip
          .ci/tools full
      - run: cargo xtask full ${{ matrix.group }}

  long:
    strategy:
      fail-fast: false
      matrix:
        # `models` is left out, since nothing here installs Verifpal.
        part: [links, older, update, properties, browser, phone, windows, arm, macos, wasm, simulation, faults, mutants]
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container: *debian
    steps:
      - *checkout
      - *micromamba
      - *node
      - *tools
      - run: cargo xtask long ${{ matrix.part }}
