name: Addresses
description: Fills in the addresses of this repository and of its GitHub Pages site, if it has one
runs:
  using: composite
  steps:
    - shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        site="$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url)" || site=""
        node scripts/lib/addresses.mjs "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$site"
