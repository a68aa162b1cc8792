# `cargo xtask` installs its own tools with these. The images bring rustup, a C compiler, the browsers, `gh` and `zip`.
name: Set up
description: Installs Rust, Node.js, Go and Python, and restores what earlier runs have compiled

inputs:
  cache:
    description: The name of the cache. Jobs with the same name share it.
    required: true
  save:
    description: Whether this job also saves the cache.
    default: "true"

runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with: { node-version: 22, cache: npm }
    # Only the lints and the later tiers need these two, and they run on Linux.
    - uses: actions/setup-go@v6
      if: runner.os == 'Linux'
      with: { go-version: "1.26", cache: false }
    - uses: actions/setup-python@v6
      if: runner.os == 'Linux'
      with: { python-version: "3.12" }
    - run: rustup toolchain install --no-self-update
      shell: bash
    # Compiled dependencies, and the tools that xtask has installed.
    - uses: Swatinem/rust-cache@v2
      with:
        shared-key: ${{ inputs.cache }}-${{ hashFiles('tools/xtask/src/tools.rs') }}
        cache-directories: ~/.cargo/netsplit-tools
        save-if: ${{ inputs.save }}
