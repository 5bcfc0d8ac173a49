trigger: none
pr: [main]
schedules:
  - { cron: "0 1 * * *", always: true, branches: { include: [main] } }
pool: { vmImage: ubuntu-latest }
jobs:
  - job: soak
    timeoutInMinutes: 360
    steps:
      - { checkout: self, fetchDepth: 0 } # for bisecting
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
          artifactName: simulation
          itemPattern: "**/soak.db"
          targetPath: $(Build.SourcesDirectory)/artifacts
      - bash: |
          mkdir -p artifacts
          if [ "$BUILD_REASON" = PullRequest ]; then length="--time 5m --change"; else length="--time 5h"; fi
          dotnet run -c Release --project soak -- soak $length --state artifacts/soak.db --html artifacts/soak.html --junit soak.xml
      - task: PublishTestResults@2
        condition: always()
        inputs: { testResultsFiles: soak.xml }
      - { publish: artifacts, artifact: simulation, condition: always() }
