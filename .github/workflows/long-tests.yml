# All tests, every night, with new seeds. Each part is a job of its own, and prints the command that
# repeats it.
name: Long tests
on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
env:
  CARGO_INCREMENTAL: "0"
  CARGO_PROFILE_DEV_DEBUG: "0"
jobs:
  engines:
    uses: ./.github/workflows/engines.yml

  command:
    uses: ./.github/workflows/command.yml

  lint:
    needs: engines
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: ./.github/actions/engines
      - run: npm run lint

  part:
    needs: engines
    strategy:
      fail-fast: false
      matrix:
        parts:
          - rust go units command
          - long-rust
          - package browser firefox
          - webkit
          - sweeps fuzzers
          - jit
          - peers
          - libraries
          - docs
          - installs
          - outside-crates selection
    runs-on: ubuntu-latest
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # `selection` tests how the engines are built.
      - if: ${{ !contains(matrix.parts, 'selection') }}
        uses: ./.github/actions/engines
      # The set-up installs a browser only as root.
      - if: matrix.parts == 'webkit'
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      - run: npm run test:all -- ${{ matrix.parts }} --new-seeds
