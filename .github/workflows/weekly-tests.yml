# The parts that guard only packaging and optional builds. They run every week, and a release waits
# for them. long-tests.yml runs the other parts every night.
name: Weekly tests
on:
  schedule:
    - cron: "23 9 * * 6"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  engines:
    uses: ./.github/workflows/engines.yml

  part:
    needs: engines
    strategy:
      fail-fast: false
      matrix:
        parts:
          - jit
          - peers
          - installs
          - outside-crates selection
    uses: ./.github/workflows/parts.yml
    with:
      parts: ${{ matrix.parts }}
