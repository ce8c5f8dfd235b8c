name: Addresses
description: Fills in the addresses of this repository and of its site, and fails if it has no site
runs:
  using: composite
  steps:
    - shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
      run: |
        site="$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq 'select(.build_type != "legacy") | .html_url')" || site=""
        # A site that is hosted elsewhere has its address in Cargo.toml.
        site="${site:-$(sed -n 's/^homepage = "\(.*\)"$/\1/p' Cargo.toml)}"
        if [ -z "$site" ]; then
          echo "::error::This repository has no site yet. In Settings > Pages, set the source to GitHub Actions, and then run this workflow again. See docs/contributing/making-a-release.md."
          exit 1
        fi
        node scripts/lib/addresses.mjs "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" "$site"
