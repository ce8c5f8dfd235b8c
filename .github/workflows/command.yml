# Builds and tests the fully optimised command for each platform. It runs for a release and every
# night, so that a tag is never the first attempt.
name: Command
on:
  workflow_call:
    inputs:
      is_release:
        description: Whether to fill in the addresses, and check the version against the tag
        type: boolean
        default: false
defaults:
  run:
    shell: bash
jobs:
  command:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: ubuntu-24.04-arm, target: aarch64-unknown-linux-musl }
          - { os: macos-26-intel, target: x86_64-apple-darwin }
          - { os: macos-26, target: aarch64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: inputs.is_release
        uses: ./.github/actions/addresses
      - if: inputs.is_release
        run: node scripts/release.mjs "$GITHUB_REF_NAME" --check
      # wasmtime and mimalloc have C code.
      - if: endsWith(matrix.target, '-musl')
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends musl-tools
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
