name: platforms
on:
  pull_request:
  push: { branches: [main] }
  schedule: [{ cron: "0 2 * * *" }]
  workflow_dispatch:
permissions: { contents: read }
jobs:
  library:
    strategy:
      fail-fast: false
      matrix: { os: [windows-latest, macos-latest] } # x64 and arm64
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env: { SIMGRAPH_TESTS: all }
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - id: build
        run: dotnet build -c Release
      # One failing step does not hide the results of the others.
      - name: Tests of the simulator
        run: dotnet test -c Release --no-build --project tests/SimGraph.Tests/SimGraph.Tests.csproj
      - name: Tests of the database
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build --project tests/Database/SimGraph.Database.Tests.csproj
      - name: Tests of trials and rules
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build --project tests/Rules/SimGraph.Rules.Tests.csproj
      - name: Tests of trials without the simulator
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build --project tests/Regression/SimGraph.Regression.Tests.csproj
      - name: FsCheck properties
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build --project properties/Stops/SimGraph.Stops.Tests.csproj
      - name: Demo
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet run -c Release --no-build --project soak -- demo
      - name: A short campaign
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet run -c Release --no-build --project soak -- run --time 30s
      - uses: actions/upload-artifact@v6
        if: failure()
        with: { name: "${{ matrix.os }}-${{ github.run_attempt }}", path: artifacts/, if-no-files-found: ignore }
