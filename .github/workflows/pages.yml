# Called by a release, this publishes the site with all its releases. Started by hand, it publishes the current commit.
# Only a fork without releases may do that: it would drop the releases from the site, and could keep a later one off it,
# because Pages names a deployment by its commit and may ignore a second one of that name.
name: Pages

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  assemble:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install --no-self-update
      - run: cargo xtask release pages target/site
        if: github.event_name != 'workflow_dispatch'
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Check that this is a fork without releases
        if: github.event_name == 'workflow_dispatch'
        run: |
          releases=$(gh release list --repo "$GITHUB_REPOSITORY" --limit 1)
          if [ "$IS_FORK" != true ] || [ -n "$releases" ]; then
            echo "::error::Only a fork without releases can publish by hand. Push a tag instead (docs/publishing.md)."
            exit 1
          fi
        env:
          GH_TOKEN: ${{ github.token }}
          IS_FORK: ${{ github.event.repository.fork }}
      - uses: actions/setup-node@v7
        if: github.event_name == 'workflow_dispatch'
        with: { node-version: 22 }
      - run: cargo xtask dist
        if: github.event_name == 'workflow_dispatch'
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ github.event_name == 'workflow_dispatch' && 'dist' || 'target/site' }}

  deploy:
    needs: assemble
    runs-on: ubuntu-latest
    concurrency: pages
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
