# Builds the engines once, for the other jobs of the workflow that calls this one. Those get them
# with the action in .github/actions/engines.
name: Engines
on:
  workflow_call:
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: node scripts/generate.mjs
      - uses: actions/upload-artifact@v7
        with:
          name: engines
          path: web/generated
          # These tell the scripts what is up to date.
          include-hidden-files: true
          if-no-files-found: error
          retention-days: 7
