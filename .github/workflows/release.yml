# A tag such as v1.2.3 builds the command for each platform and the npm, Python and Rust packages,
# and attaches them to a GitHub release once the weekly tests have passed on that commit. Nothing is
# published to a registry.
name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  command:
    uses: ./.github/workflows/command.yml
    with:
      is_release: true
    permissions:
      contents: read
      pages: read

  # These wait for `command`, so that a wrong tag does not start hours of tests.
  tests:
    needs: command
    uses: ./.github/workflows/weekly-tests.yml

  packages:
    needs: [command, tests]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: write
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-python@v7
        with:
          python-version: "3.12"
      - uses: ./.github/actions/addresses
      - uses: actions/download-artifact@v8
        with:
          pattern: command-*
          path: bin
          merge-multiple: true
      - run: node scripts/release.mjs "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes target/release-files/*
        env:
          GH_TOKEN: ${{ github.token }}
