# The lints, and `cargo xtask test --all`. long.yml has the rest.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  linux:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lint, command: lint }
          # The README's command.
          - { name: linux, command: test }
          - { name: all, command: test --all }
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with: { cache: "${{ matrix.name }}" }
      - run: cargo xtask ${{ matrix.command }} --again
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.name }}
          path: target/xtask/*.log

  other-systems:
    name: ${{ matrix.image }}
    # A release tests them in the jobs that build their commands, so that a failure holds back only that command.
    if: github.ref_type != 'tag'
    strategy:
      fail-fast: false
      matrix:
        image: [macos-15, windows-2025]
    runs-on: ${{ matrix.image }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with: { cache: "${{ matrix.image }}" }
      - run: cargo xtask test --again
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.image }}
          path: target/xtask/*.log
