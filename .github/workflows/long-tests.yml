# The lint and the long tests, every night. weekly-tests.yml has the parts that guard only packaging
# and optional builds.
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
          - libraries
          - docs
    uses: ./.github/workflows/parts.yml
    with:
      parts: ${{ matrix.parts }}
