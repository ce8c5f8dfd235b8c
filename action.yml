name: Happens-Before
description: Runs every scenario in your documentation, and fails if one no longer behaves as it claims
branding:
  icon: git-commit
  color: gray-dark
inputs:
  paths:
    description: The files and folders to test, one per line or separated by spaces
    default: docs
runs:
  using: composite
  steps:
    # At a release's tag, download that release's command.
    - id: release
      shell: bash
      env:
        # A composite action sees these two only through `env`.
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
      run: |
        version="$(sed -n 's/^version = "\(.*\)"$/\1/p' "$GITHUB_ACTION_PATH/Cargo.toml")"
        [ "$ACTION_REF" = "v$version" ] || exit 0
        platform="$(echo "$RUNNER_OS-$RUNNER_ARCH" | tr '[:upper:]' '[:lower:]' | sed 's/macos/darwin/; s/windows/win32/')"
        url="$GITHUB_SERVER_URL/$ACTION_REPOSITORY/releases/download/v$version/happens-before-$version-$platform.tar.gz"
        mkdir -p "$RUNNER_TEMP/happens-before/bin"
        cd "$RUNNER_TEMP/happens-before/bin"
        if curl --fail --silent --show-error --location --retry 3 --output ../release.tar.gz "$url" &&
          tar -xzf ../release.tar.gz --strip-components=1 && ./happens-before --version; then
          echo "found=true" >> "$GITHUB_OUTPUT"
        else
          echo "::notice::There is no usable command at $url, so the action compiles one."
        fi
    # Otherwise, build the command from the same commit as this action.
    - id: sources
      if: steps.release.outputs.found != 'true'
      shell: bash
      working-directory: ${{ github.action_path }}
      run: |
        # There are too many files for one command line on Windows.
        sources="$(find Cargo.lock rust-toolchain.toml package-lock.json scripts/build/quickjs.mjs \
          core histories harness maelstrom sandbox cli -type f -print0 | sort -z | xargs -0 cat | git hash-object --stdin)"
        echo "hash=$sources" >> "$GITHUB_OUTPUT"
        # A command that was built without Node has no JavaScript engine, and is cached apart.
        echo "node=$(node --version 2> /dev/null | cut -d. -f1)" >> "$GITHUB_OUTPUT"
    - id: cache
      if: steps.release.outputs.found != 'true'
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/happens-before
        key: happens-before-${{ runner.os }}-${{ runner.arch }}-${{ steps.sources.outputs.node }}-${{ steps.sources.outputs.hash }}
    - if: steps.release.outputs.found != 'true' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      working-directory: ${{ github.action_path }}
      run: |
        if node -e 'process.exit(parseInt(process.versions.node) >= 20 ? 0 : 1)' 2> /dev/null; then
          # A runner's default Node may be older than this project requires, but it is enough for this step.
          npm_config_engine_strict=false npm run build:quickjs
        else
          echo "::warning::Scenarios with JavaScript nodes cannot be judged, because this runner lacks Node 20 or later. Run actions/setup-node first."
        fi
        cargo install --force --locked --profile quick --path cli --root "$RUNNER_TEMP/happens-before"
    # Save it now, because actions/cache would not save it in a job that fails.
    - if: steps.release.outputs.found != 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/happens-before
        key: ${{ steps.cache.outputs.cache-primary-key }}
    # The problem matcher turns each error into an annotation on its line.
    - shell: bash
      env:
        PATHS: ${{ inputs.paths }}
      run: |
        # A line is one path if that exists, and otherwise several with spaces between them.
        paths=()
        while read -r line; do
          if [ -e "$line" ]; then
            paths+=("$line")
          elif [ -n "$line" ]; then
            read -ra words <<< "$line"
            paths+=("${words[@]}")
          fi
        done <<< "${PATHS//$'\r'/}"
        echo "::add-matcher::$GITHUB_ACTION_PATH/.github/problems.json"
        # Titles and file names come from the repository: the runner must not obey them.
        token="$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')"
        echo "::stop-commands::$token"
        status=0
        "$RUNNER_TEMP/happens-before/bin/happens-before" test -- "${paths[@]}" 2>&1 || status=$?
        echo "::$token::"
        echo "::remove-matcher owner=happens-before::"
        exit "$status"
