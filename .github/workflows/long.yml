# `cargo xtask test --long`, once a week. Together its steps take hours, so each is a job of its own.
name: Long tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    name: ${{ matrix.step }}
    strategy:
      fail-fast: false
      matrix:
        step:
          - native
          - slow
          - page-native
          - go-programs
          - python-programs
          - mermaid
          - wasm-node
          - wasm-browser
          - page
          - page-command
          - manual
          - page-engines
          - firefox
          - webkit
          - native-long
          - labs
          - lab-seeds
          - more-lab-seeds
          - twin
          - own-protocol
          - libraries
          - cargo-test
          - trunk-serve
          - wasm-pack
          - page-released
          - size
          - bench
    runs-on: ubuntu-24.04
    # A job compiles what its step needs, which takes longer than the step.
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      # The cache of the job `all` in test.yml. One for each job would exceed a repository's quota.
      - uses: ./.github/actions/set-up
        with: { cache: all, save: false }
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb
        if: matrix.step == 'webkit'
      - run: cargo xtask test --long --only ${{ matrix.step }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.step }}
          path: target/xtask/*.log
