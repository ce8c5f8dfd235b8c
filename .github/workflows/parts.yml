# Runs some parts of the long tests with new seeds, and prints the command that repeats them. The
# calling workflow must have built the engines.
name: Parts
on:
  workflow_call:
    inputs:
      parts:
        description: The parts' names, with spaces between them
        type: string
        required: true
permissions:
  contents: read
env:
  CARGO_INCREMENTAL: "0"
  CARGO_PROFILE_DEV_DEBUG: "0"
jobs:
  test:
    # The image is pinned, because Ubuntu renames the browsers' packages between releases.
    runs-on: ubuntu-26.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # `selection` tests how the engines are built.
      - if: ${{ !contains(inputs.parts, 'selection') }}
        uses: ./.github/actions/engines
      # This image has no Go.
      - if: contains(inputs.parts, 'go') || contains(inputs.parts, 'jit')
        uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      # The set-up installs a browser only as root.
      - if: contains(inputs.parts, 'webkit')
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkitgtk-webdriver xvfb
      - run: npm run test:all -- ${{ inputs.parts }} --new-seeds
      # GitHub promises only 14 GB of disk.
      - if: always()
        run: df -h .
