name: runtimes
on:
  schedule: [{ cron: "0 3 * * 3" }] # .NET is updated on Tuesdays
  workflow_dispatch:
permissions: { contents: read }
jobs:
  hosting:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - run: .ci/compile build -c Release
      - run: .ci/platforms/runtime 11
