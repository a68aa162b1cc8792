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
    runs-on: ubuntu-latest
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 22 }
      # Trunk and wasm-bindgen, which xtask compiles if they are missing.
      - uses: actions/cache@v4
        with:
          path: ~/.cargo/netsplit-tools
          key: tools-${{ runner.os }}-${{ hashFiles('Cargo.toml', 'crates/xtask/src/tools.rs') }}
      - run: .ci/run ${{ (inputs.long || github.event_name == 'schedule') && '--long' || '' }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with: { name: logs, path: target/xtask/*.log }
