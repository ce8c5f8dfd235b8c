# A tag such as v1.2.3 builds the command for each platform and the npm, Python and Rust packages,
# and attaches them to a GitHub release. Nothing is published to a registry.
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
    strategy:
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-15-intel, target: x86_64-apple-darwin }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: ./.github/actions/addresses
      - run: node scripts/release.mjs "$GITHUB_REF_NAME" --check
      # Through npm, because on Windows a script cannot start npm by its name.
      - run: npm run build:quickjs
      - run: node scripts/build/command.mjs ${{ matrix.target }}
      - run: node bin/happens-before.js test docs README.md
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.target }}
          path: |
            bin
            !bin/*.js

  packages:
    needs: command
    runs-on: ubuntu-latest
    permissions:
      contents: write
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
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
