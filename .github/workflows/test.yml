name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_call:
    inputs:
      long: { type: boolean, default: false }

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lint, command: lint }
          - { name: native, command: test --only native --only go-programs }
          - { name: browser, command: test --skip native --skip go-programs }
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      LONG: ${{ matrix.name != 'lint' && (inputs.long || github.event_name == 'schedule') && '--long' || '' }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 22, cache: npm }
      - run: rustup toolchain install --no-self-update
      # Compiled dependencies, and the tools that xtask compiles if they are missing.
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}${{ env.LONG }}-${{ hashFiles('tools/xtask/src/tools.rs') }}
          cache-directories: ~/.cargo/netsplit-tools
      - run: cargo xtask ${{ matrix.command }} --again ${LONG:+--long}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: logs-${{ matrix.name }}
          path: target/xtask/*.log
