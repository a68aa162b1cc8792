# Publishes this folder on GitHub Pages after every push. Once:
#   1. Run `netsplit site -o .site` in this folder, and commit .site with the rest. It is Netsplit's
#      page, and stays the same until you run that command again.
#   2. In the repository's settings, choose "GitHub Actions" as the source of Pages.
#   3. Push to the branch main or master. Students add #file/course.toml to the address of your Pages.
# Every file here becomes public, unless its name or its folder's begins with a dot.
name: Pages

# There is no button to run it: Pages may ignore a second deployment of one commit.
on:
  push:
    branches: [main, master]

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: pages

jobs:
  publish:
    runs-on: ubuntu-24.04
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}#file/course.toml
    steps:
      - uses: actions/checkout@v7
      - name: Put the course beside the site
        shell: bash
        run: |
          if [ ! -f .site/index.html ]; then
            echo "::error::The site is missing. Run 'netsplit site -o .site', and commit that folder."
            exit 1
          fi
          cp -R .site "$RUNNER_TEMP/public"
          # This fails if one of your files has the name of one of the site's.
          find . -name '.?*' -prune -o -type f -print0 | tar -cf - --null -T - |
            tar -xf - --keep-old-files -C "$RUNNER_TEMP/public"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/public
      - id: deployment
        uses: actions/deploy-pages@v5
