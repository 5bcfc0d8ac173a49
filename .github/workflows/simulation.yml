name: simulation
on:
  pull_request:
  push: { branches: [main] }
  workflow_dispatch:
  schedule: [{ cron: "0 1 * * *" }]
permissions: { contents: read }
jobs:
  parts:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs: { commit: "${{ steps.list.outputs.commit }}", nightly: "${{ steps.list.outputs.nightly }}" }
    steps:
      - uses: actions/checkout@v6
      - id: list
        run: |
          echo "commit=$(.ci/run --commit-parts | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"
          echo "nightly=$(.ci/run --parts | jq -Rnc '[inputs]')" >> "$GITHUB_OUTPUT"
  check:
    needs: parts
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix: { part: "${{ fromJSON(needs.parts.outputs.commit) }}" }
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - name: Allow user namespaces, which a test of clocks needs
        run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
        if: matrix.part == 'slow-tests'
      - run: .ci/run ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: failure() || cancelled()
        with: { name: "${{ matrix.part }}-${{ github.run_attempt }}", path: "artifacts/\n**/simgraph-events/", if-no-files-found: ignore }
  nightly:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    needs: parts
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix: { part: "${{ fromJSON(needs.parts.outputs.nightly) }}" }
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - uses: mamba-org/setup-micromamba@v2
        if: contains(fromJSON('["servers", "images", "conda", "wine", "workflows"]'), matrix.part)
        with: { micromamba-version: 2.9.0-0 }
      - run: .ci/run --long ${{ matrix.part }}
      - uses: actions/upload-artifact@v6
        if: failure() || cancelled()
        with: { name: "${{ matrix.part }}-${{ github.run_attempt }}", path: artifacts/, if-no-files-found: ignore }
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ github.event_name == 'schedule' && 345 || 30 }}
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0 } # for bisecting, and for deciding which commits contain a defect
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: actions/cache/restore@v5
        with: { path: soak.db, key: "soak-${{ github.run_id }}", restore-keys: soak- }
      - run: >
          dotnet run -c Release --project soak -- soak --markdown "$GITHUB_STEP_SUMMARY" --html soak.html
          ${{ github.event_name == 'schedule' && '--time 5h' || '--time 5m --change' }}
      # Also after a failure, or it would be new every night. The cache of a pull request would hide those of later nights.
      - uses: actions/cache/save@v5
        if: always() && github.event_name == 'schedule'
        with: { path: soak.db, key: "soak-${{ github.run_id }}-${{ github.run_attempt }}" }
      - uses: actions/upload-artifact@v6
        if: always()
        with: { name: "simulation-${{ github.run_attempt }}", path: "artifacts/\nsoak.html" }
