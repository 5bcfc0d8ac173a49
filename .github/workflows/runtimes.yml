name: runtimes
on:
  schedule: [{ cron: "0 3 * * 3" }] # .NET is updated on Tuesdays
  workflow_dispatch:
permissions: { contents: read }
jobs:
  hosting:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix: { major: [10, 11] }
    # Not supported yet: the log names what has changed in it.
    continue-on-error: ${{ matrix.major == 11 }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - run: |
          for project in soak simulation/samples/Shop simulation/samples/ShopClient tests/Programs/HostedPrograms; do
            dotnet build -c Release "$project"
          done
      - run: .ci/check-runtime ${{ matrix.major }}
