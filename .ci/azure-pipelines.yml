trigger: none
pr: [main]
schedules:
  - { cron: "0 1 * * *", always: true, branches: { include: [main] } }
pool: { vmImage: ubuntu-latest }
jobs:
  - job: soak
    timeoutInMinutes: 360
    steps:
      - { checkout: self, fetchDepth: 0 } # for bisecting, and for deciding which commits contain a defect
      - task: UseDotNet@2
        inputs: { useGlobalJson: true }
      - task: DownloadPipelineArtifact@2
        continueOnError: true # the first night has no state
        inputs:
          buildType: specific
          project: $(System.TeamProjectId)
          definition: $(System.DefinitionId)
          buildVersionToDownload: latestFromBranch
          branchName: refs/heads/main
          allowPartiallySucceededBuilds: true
          allowFailedBuilds: true
          itemPattern: "**/soak.db"
          targetPath: $(Pipeline.Workspace)/previous
      - bash: |
          mkdir -p artifacts
          if [ "$BUILD_REASON" = PullRequest ]; then length="--time 5m --change"; else length="--time 5h"; fi
          # Each attempt of the previous run has published a state file of its own.
          merge=()
          for state in "$PIPELINE_WORKSPACE"/previous/*/soak.db; do [ ! -f "$state" ] || merge+=(--merge "$state"); done
          dotnet run -c Release --project soak -- soak $length "${merge[@]}" --state artifacts/soak.db --html artifacts/soak.html --junit soak.xml
      - task: PublishTestResults@2
        condition: always()
        inputs: { testResultsFiles: soak.xml }
      # The names of artifacts must be unique in a run, also when a job is rerun.
      - { publish: artifacts, artifact: "simulation-$(System.StageAttempt)-$(System.JobAttempt)", condition: always() }
