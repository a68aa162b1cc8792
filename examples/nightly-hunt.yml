# Hunts in my.toml on four machines every night. Copy it into .github/workflows of your own repository.
# Set the variable NETSPLIT_REPOSITORY to Netsplit's OWNER/NAME, and NETSPLIT_REF to a commit or tag there.
on:
  workflow_dispatch:
  schedule:
    - cron: "0 3 * * *"
jobs:
  build:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          repository: ${{ vars.NETSPLIT_REPOSITORY }}
          ref: ${{ vars.NETSPLIT_REF }}
      - uses: actions/setup-node@v7
        with: { node-version: 22 }
      - run: rustup toolchain install --no-self-update
      # Artifacts lose file permissions, but tar keeps them.
      - run: cargo xtask install --root tool && tar -cf tool.tar tool
      - uses: actions/upload-artifact@v7
        with: { name: tool, path: tool.tar }
  hunt:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with: { name: tool }
      - run: |
          tar -xf tool.tar
          tool/bin/netsplit hunt my.toml --for 10m --json --seed ${{ github.run_number }} \
            --part ${{ matrix.part }}/4 > ${{ matrix.part }}.json || [ $? = 1 ]
      - uses: actions/upload-artifact@v7
        if: always()
        with: { name: "part-${{ matrix.part }}", path: "${{ matrix.part }}.json" }
  result:
    needs: hunt
    # Merge the other parts even if one fails.
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: tar -xf tool.tar && tool/bin/netsplit hunt --merge [0-9]*.json --save found.toml
      - uses: actions/upload-artifact@v7
        if: failure()
        with: { name: found, path: found.toml }
