# To release, rename the section "Unreleased" of CHANGELOG.md to the version, and push the tag vVERSION. Then publish the draft.
name: release
on:
  push: { tags: ["v*"] }
permissions: { contents: read }
jobs:
  pack:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { global-json-file: global.json }
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: .ci/release "$GITHUB_REF_NAME" "$RUNNER_TEMP/release"
      - name: Allow user namespaces, which a test of clocks needs
        run: sudo sysctl --ignore --write kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
      - uses: actions/upload-artifact@v6
        with: { name: release, path: "${{ runner.temp }}/release", if-no-files-found: error, overwrite: true }
  # Only this job may write, and it runs no code of the repository or of its packages.
  draft:
    needs: pack
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v7
        with: { name: release }
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file notes.md ./*nupkg SHA256SUMS
        env: { GH_TOKEN: "${{ github.token }}", GH_REPO: "${{ github.repository }}" }
