name: SimGraph
description: Runs .NET integration tests under faults, and shows the findings at their lines and in the job's summary.
inputs:
  arguments:
    description: >-
      The arguments of simgraph, beginning with test, host or soak. Quotes group words, and nothing is expanded.
      With "test --faults --fail-on witnessed", only witnessed errors fail the job, and the others are annotated as warnings.
    default: test --faults
  build:
    description: >-
      A shell command that runs before simgraph, such as "dotnet build -c Release" for --assembly.
      It gets SimGraph's packages from the action, whichever version the projects name.
    default: ""
  packages:
    description: The apt packages of the servers that the tests use, such as postgresql and redis-server, separated by spaces.
    default: ""
  working-directory:
    description: The folder in which simgraph runs.
    default: .
  artifact-name:
    description: The name of the artifact with the pages and recordings. Each job of a workflow needs its own.
    default: simgraph
outputs:
  sarif:
    description: The path of the SARIF file. It is empty if simgraph could not begin.
    value: ${{ steps.run.outputs.sarif }}
  conclusive:
    description: It is "true" if the search has a verdict, with or without findings. Code scanning refuses any other SARIF file.
    value: ${{ steps.run.outputs.conclusive }}
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v5
      with: { dotnet-version: 11.0.x }
    - id: prepare
      run: '"$GITHUB_ACTION_PATH/.ci/action" prepare'
      shell: bash
    - id: cache
      uses: actions/cache/restore@v5
      with: { path: "${{ steps.prepare.outputs.folders }}", key: "${{ steps.prepare.outputs.key }}" }
    # A cache never changes, so each job saves its results under a new key, and begins with the latest ones.
    - id: results
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.prepare.outputs.results }}
        key: results-${{ steps.prepare.outputs.key }}-${{ inputs.artifact-name }}.${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: results-${{ steps.prepare.outputs.key }}-${{ inputs.artifact-name }}.
    - run: '"$GITHUB_ACTION_PATH/.ci/action" install "$PACKAGES"'
      shell: bash
      env: { PACKAGES: "${{ inputs.packages }}" }
    - id: run
      run: '"$GITHUB_ACTION_PATH/.ci/action" run "$ARGUMENTS" "$BUILD"'
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env: { ARGUMENTS: "${{ inputs.arguments }}", BUILD: "${{ inputs.build }}" }
    # actions/cache alone saves nothing after a finding has failed the job. A failed build has not filled the cache yet.
    - uses: actions/cache/save@v5
      if: always() && steps.run.outputs.finished == 'true' && steps.cache.outputs.cache-hit != 'true'
      with: { path: "${{ steps.prepare.outputs.folders }}", key: "${{ steps.prepare.outputs.key }}" }
    - uses: actions/cache/save@v5
      if: always() && steps.run.outputs.finished == 'true' && contains(inputs.arguments, '--faults')
      with: { path: "${{ steps.prepare.outputs.results }}", key: "${{ steps.results.outputs.cache-primary-key }}" }
    - uses: actions/upload-artifact@v6
      if: always() && steps.run.outputs.artifacts != ''
      with:
        name: ${{ inputs.artifact-name }}
        overwrite: true
        # A project with UseArtifactsOutput builds into the same folder.
        path: |
          ${{ steps.run.outputs.artifacts }}
          !${{ steps.run.outputs.artifacts }}/bin
          !${{ steps.run.outputs.artifacts }}/obj
