# A tag such as v0.2.0 becomes a release, and the site is published with it (docs/publishing.md).
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask release check "$GITHUB_REF_NAME"

  test:
    needs: check
    uses: ./.github/workflows/test.yml

  site:
    needs: check
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with: { cache: site }
      # Builds dist/, and checks the very files that are released.
      - run: cargo xtask test --long --only page-released --only size
        env:
          NETSPLIT_URL: ${{ vars.NETSPLIT_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
      - uses: actions/upload-artifact@v7
        with: { name: site, path: dist, if-no-files-found: error }

  linux:
    needs: check
    runs-on: ubuntu-24.04
    # A program for Linux needs a C library at least as new as the one that it was built with. This is the oldest maintained Debian.
    container: rust:1-bookworm
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update
      - run: cargo build --release --locked --package netsplit-cli
        env: { RUSTFLAGS: "" } # without the passes of .cargo/config.toml
      - run: target/release/netsplit run raft/leader-crash --quiet
      - uses: actions/upload-artifact@v7
        with: { name: linux-x86_64, path: target/release/netsplit, if-no-files-found: error }

  other-systems:
    needs: check
    # A job that fails is red and uploads no command, and the release goes on without that. The steps have time limits,
    # because at its own limit a job is cancelled, which would stop the release.
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: macos-arm64, command: netsplit, image: macos-15 }
          - { system: windows-x86_64, command: netsplit.exe, image: windows-2025 }
    runs-on: ${{ matrix.image }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with: { cache: "${{ matrix.image }}", save: false }
      - run: cargo xtask test --again
        timeout-minutes: 90
      - run: cargo build --release --locked --package netsplit-cli
        timeout-minutes: 90
        env:
          # Otherwise the command needs VCRUNTIME140.dll, which is no part of Windows.
          CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -C target-feature=+crt-static
      - run: target/release/${{ matrix.command }} run raft/leader-crash --quiet
        shell: bash
        timeout-minutes: 5
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.system }}
          path: target/release/${{ matrix.command }}
          if-no-files-found: error

  attach:
    needs: [test, site, linux, other-systems]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { path: target/built }
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask release attach "$GITHUB_REF_NAME" target/built
        env:
          GH_TOKEN: ${{ github.token }}

  pages:
    needs: attach
    uses: ./.github/workflows/pages.yml
    permissions:
      contents: read
      deployments: read
      pages: write
      id-token: write
