name: Engines
description: Downloads the engines that this workflow's job "engines" has built, so that no script builds them again
runs:
  using: composite
  steps:
    - uses: actions/download-artifact@v8
      with:
        name: engines
        path: web/generated
    - shell: bash
      run: echo "HAPPENS_BEFORE_HAS_ENGINES=1" >> "$GITHUB_ENV"
