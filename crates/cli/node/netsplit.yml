# Runs `cargo test`. The first run also builds the command `netsplit` from its source, and later runs take it from a cache.
# In the repository's settings, under "Secrets and variables" and "Actions", add:
#   the variable NETSPLIT_REPOSITORY  the repository with Netsplit's source, as OWNER/NAME
#   the variable NETSPLIT_REF         a commit, tag or branch there whose Cargo.toml has the version {version}
#   the secret NETSPLIT_TOKEN         a token that can read it, if it is private
name: Netsplit

on:
  push:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

env:
  NETSPLIT_VERSION: "{version}"

jobs:
  test:
    runs-on: ubuntu-24.04
    steps:
      - name: Check that Netsplit's source is named
        if: vars.NETSPLIT_REPOSITORY == '' || vars.NETSPLIT_REF == ''
        run: |
          echo "::error::The test needs Netsplit $NETSPLIT_VERSION. Under Settings > Secrets and variables > Actions > Variables," \
            "set NETSPLIT_REPOSITORY to the repository with its source, as OWNER/NAME, and NETSPLIT_REF to a commit of that version."
          exit 1
      - id: source
        uses: actions/checkout@v7
        with:
          repository: ${{ vars.NETSPLIT_REPOSITORY }}
          ref: ${{ vars.NETSPLIT_REF }}
          token: ${{ secrets.NETSPLIT_TOKEN || github.token }}
          persist-credentials: false
          path: netsplit
      - name: Say why the source may be missing
        if: failure() && steps.source.outcome == 'failure'
        run: |
          echo "::error::Cannot get Netsplit's source. Check the variables NETSPLIT_REPOSITORY and NETSPLIT_REF." \
            "If that repository is private, set the secret NETSPLIT_TOKEN."
          exit 1
      # Restoring and saving are separate, so that the command is also kept if the test fails.
      - id: cache
        uses: actions/cache/restore@v5
        with:
          path: tool
          key: netsplit-${{ runner.os }}-${{ runner.arch }}-${{ steps.source.outputs.commit }}
      - name: Build the command
        if: steps.cache.outputs.cache-hit != 'true'
        working-directory: netsplit
        run: |
          if ! grep -qsxF "version = \"$NETSPLIT_VERSION\"" Cargo.toml; then
            echo "::error::This source is not Netsplit $NETSPLIT_VERSION. Set the variable NETSPLIT_REF to a commit of that version."
            exit 1
          fi
          rustup toolchain install --no-self-update
          cargo install --locked --path crates/cli --root ../tool
      - uses: actions/cache/save@v5
        if: steps.cache.outputs.cache-hit != 'true'
        with:
          path: tool
          key: ${{ steps.cache.outputs.cache-primary-key }}
      - uses: actions/checkout@v7
        with:
          path: project
      - name: Test
        working-directory: project
        env:
          NETSPLIT: ${{ github.workspace }}/tool/bin/netsplit
        run: |
          rustup target add wasm32-wasip1
          cargo test
      - name: Keep the finds
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: finds
          path: project/finds/*.netsplit
          if-no-files-found: ignore
