name: simulation
on:
  pull_request:
  schedule: [{ cron: "0 1 * * *" }]
permissions: { contents: read }
jobs:
  check:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0 }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - run: .ci/run ${{ github.event_name == 'schedule' && '--long' || '' }}
  soak:
    runs-on: ubuntu-latest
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
