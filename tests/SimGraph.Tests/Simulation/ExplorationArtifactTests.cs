using System.IO.Hashing;
using System.Text;
using SimGraph.Properties.Cluster;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Soak;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class ExplorationArtifactTests
{
    [Fact]
    public void A_failed_run_is_recorded_and_replays_exactly_without_its_seed()
    {
        using var folder = new TemporaryFolder();
        ExplorationScenario scenario = ExplorationScenario.LostUpdate();
        CampaignReport report = new Explorer(scenario, new ExplorerOptions { Jobs = 2, Seeds = 200, ArtifactFolder = folder.Path })
            .Run(TestContext.Current.CancellationToken);
        ViolationGroup group = Assert.Single(report.Violations);
        RunArtifact artifact = RunArtifact.Load(group.ArtifactPath!);

        Assert.Matches(
            $"^lost-update-test.lost-update-[0-9a-f]{{6}}-swarm-{group.FirstSeed}.simgraph$", Path.GetFileName(group.ArtifactPath));
        Assert.Equal((group.Hash, group.FirstSeed, group.First), (artifact.Hash, artifact.Seed, artifact.Violation));
        Assert.Equal(group.Options, artifact.Options);

        // Change the seed, so that only the recorded choices can reproduce the run.
        ReplayReport replay = Replay.Run(scenario, artifact with { Seed = group.FirstSeed + 1 }, new ScenarioRequest { Seed = 0 });
        Assert.True(replay.HashCameBack);
        Assert.True(replay.ViolationCameBack);
        Assert.Empty(replay.ChangedAssemblies);
    }

    [Fact]
    public void A_replay_detects_changed_code()
    {
        RunArtifact artifact = Record(ExplorationScenario.LostUpdate());
        ReplayReport replay = Replay.Run(
            new ExplorationScenario("lost-update", async (world, platform) =>
            {
                _ = platform.Random.Get("new").Next();
                await ExplorationScenario.RaceAsync(world, platform);
            }),
            artifact with { Build = new BuildIdentity([new KeyValuePair<string, Guid>("SimGraph.Simulation", Guid.Empty)]) },
            new ScenarioRequest { Seed = 0 });
        Assert.True(replay.Diverged);
        Assert.False(replay.HashCameBack);
        Assert.Contains("SimGraph.Simulation", replay.ChangedAssemblies);
    }

    [Fact]
    public void A_recording_whose_plan_is_drawn_differently_is_reported_as_diverged()
    {
        using var folder = new TemporaryFolder();
        var scenario = new SweepScenario(allowed: null);
        RunArtifact artifact = Record(ExplorationScenario.LostUpdate()) with { Scenario = scenario.Name };
        string path = artifact.Save(folder.Path);

        CommandRun repro = CommandRun.Of([scenario], "repro", path, "--picture", Path.Join(folder.Path, "old.html"));

        Assert.True(Replay.Run(scenario, artifact, new ScenarioRequest { Seed = 0 }).Diverged);
        Assert.Equal((int)ViolationClass.Nondeterminism, repro.ExitCode);
        Assert.Contains("The run left its recording", repro.Out, StringComparison.Ordinal);
    }

    [Fact]
    public void The_plan_of_another_version_runs_without_its_choices_and_shows_no_repair()
    {
        using var folder = new TemporaryFolder();
        var scenario = new ClusterScenario();
        RunArtifact old = Record(ExplorationScenario.LostUpdate()) with
        {
            Scenario = scenario.Name,
            Plan = """{ "Nodes": 1, "Clients": 1, "SafetyTime": "00:00:01" }""",
            Violation = new Violation(ViolationClass.Safety, "test.lost", "an update is lost"),
        };

        CommandRun repro = CommandRun.Of([scenario], "repro", old.Save(folder.Path), "--no-events");

        Assert.Equal((int)ViolationClass.Harness, repro.ExitCode);
        Assert.Contains("from another version", repro.Out, StringComparison.Ordinal);
        Assert.Contains("This one run passes", repro.Out, StringComparison.Ordinal);
        Assert.Contains("does not show a repair", repro.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_passing_replay_shows_no_repair_if_the_scenario_has_changed(bool hasScenarioChanged)
    {
        using var folder = new TemporaryFolder();
        var scenario = new ExplorationScenario("idle", static (_, _) => Task.CompletedTask);
        RunArtifact passing = Record(scenario);
        string changed = (hasScenarioChanged ? typeof(ExplorationScenario) : typeof(World)).Assembly.GetName().Name!;
        RunArtifact failed = passing with
        {
            Hash = passing.Hash + 1,
            Violation = new Violation(ViolationClass.Safety, "test.lost", "an update is lost"),
            Build = new BuildIdentity([.. passing.Build.Modules.Where(module => module.Key != changed)]),
        };

        CommandRun repro = CommandRun.Of([scenario], "repro", failed.Save(folder.Path));

        Assert.Equal(0, repro.ExitCode);
        Assert.Equal(hasScenarioChanged, repro.Out.Contains("does not show a repair", StringComparison.Ordinal));
        Assert.Equal(hasScenarioChanged, repro.Out.Contains("run --scenario idle", StringComparison.Ordinal));
        Assert.NotEqual(hasScenarioChanged, repro.Out.Contains("All held", StringComparison.Ordinal));
    }

    [Fact]
    public void An_artifact_survives_encoding_and_decoding()
    {
        RunArtifact artifact = Record(ExplorationScenario.Failing(ViolationClass.Leak));
        RunArtifact decoded = RunArtifact.Decode(ArtifactBytes(artifact), "it");
        Assert.Equal(artifact.Violation, decoded.Violation);
        Assert.Equal(artifact.Options, decoded.Options);
        Assert.Equal(artifact.Build.Modules, decoded.Build.Modules);
        Assert.Equal(artifact.Checkpoints, decoded.Checkpoints);
        Assert.Equal(
            (artifact.Scenario, artifact.Profile, artifact.Seed, artifact.Hash, artifact.Steps),
            (decoded.Scenario, decoded.Profile, decoded.Seed, decoded.Hash, decoded.Steps));
        Assert.Equal(Choices(artifact.Choices), Choices(decoded.Choices));
        Assert.True(artifact.Choices.Count > 0);
    }

    [Fact]
    public void An_artifact_keeps_the_data_of_its_violation()
    {
        Violation violation = Violation.OfProgram(ViolationClass.Safety, "check", "web", "failed").With(SectionKind.Hint, "a hint")
            .WithException("A.BException", "   at A.B() in /a.cs:line 1\n   at C.D()") with { Task = "a/b", ExitCode = -1, Detail = "d" };
        RunArtifact artifact = Record(ExplorationScenario.Failing(ViolationClass.Safety)) with { Violation = violation };

        Violation read = RunArtifact.Decode(ArtifactBytes(artifact), "it").Violation!;

        Assert.Equal(("web", "a/b", -1, "A.BException", "d"), (read.Machine, read.Task, read.ExitCode, read.ExceptionType, read.Detail));
        Assert.Equal([new("A.B", "/a.cs:line 1"), new("C.D", null)], read.Frames);
        Assert.Equal(violation.Sections, read.Sections);
    }

    [Fact]
    public void The_artifact_of_an_endless_loop_is_small_and_its_replay_is_the_same_run()
    {
        var scenario = new EndlessLoop();
        RunArtifact artifact = Record(scenario);
        byte[] bytes = ArtifactBytes(artifact);
        Assert.InRange(bytes.Length, 1, 1 << 20);
        RunArtifact decoded = RunArtifact.Decode(bytes, "it");
        Assert.Equal((artifact.Choices.Count, artifact.Choices.Omitted), (decoded.Choices.Count, decoded.Choices.Omitted));
        Assert.InRange(decoded.Choices.Omitted, 1, EndlessLoop.StepsMax);
        Assert.Contains("a replay takes the others from the seed", decoded.Violation!.Message, StringComparison.Ordinal);

        ReplayReport replay = Replay.Run(scenario, decoded, new ScenarioRequest { Seed = 0 });
        Assert.Equal((true, true), (replay.HashCameBack, replay.ViolationCameBack));
    }

    [Fact, Slow]
    public void A_file_with_any_bit_changed_or_any_byte_missing_is_refused_in_one_line()
    {
        byte[] bytes = ArtifactBytes(Record(ExplorationScenario.Failing(ViolationClass.Safety)));
        for (int i = 0; i < bytes.Length; i++)
        {
            for (int bit = 0; bit < 8; bit++)
            {
                bytes[i] ^= (byte)(1 << bit);
                AssertRefused(bytes);
                bytes[i] ^= (byte)(1 << bit);
            }

            AssertRefused(bytes[..i]);
        }

        AssertRefused([.. bytes, 0]);
        Assert.NotNull(RunArtifact.Decode(bytes, "intact"));
    }

    [Fact, Slow]
    public void A_corrupt_body_with_a_valid_checksum_is_decoded_or_refused_with_an_artifact_exception()
    {
        byte[] bytes = ArtifactBytes(Record(ExplorationScenario.Failing(ViolationClass.Safety)));
        int refused = 0;
        for (int i = 12; i < bytes.Length - 16; i++)
        {
            foreach (byte value in (byte[])[0, 0x7F, 0x80, 0xFF])
            {
                byte[] changed = [.. bytes];
                changed[i] = value;
                XxHash128.Hash(changed.AsSpan(0, changed.Length - 16)).CopyTo(changed.AsSpan(changed.Length - 16));
                try
                {
                    Assert.NotNull(RunArtifact.Decode(changed, "changed"));
                }
                catch (ArtifactException)
                {
                    refused++;
                }
            }
        }

        Assert.True(refused > 0);
    }

    [Fact]
    public void A_newer_format_and_a_foreign_file_get_different_errors()
    {
        byte[] bytes = ArtifactBytes(Record(ExplorationScenario.Failing(ViolationClass.Safety)));
        bytes[8] = byte.MaxValue;
        Assert.Contains(
            "format 255", Assert.Throws<ArtifactException>(() => RunArtifact.Decode(bytes, "newer")).Message, StringComparison.Ordinal);
        byte[] foreign = Encoding.UTF8.GetBytes("#!/bin/sh\necho this is no artifact\n");
        Assert.Equal(
            "foreign: not an artifact of simgraph",
            Assert.Throws<ArtifactException>(() => RunArtifact.Decode(foreign, "foreign")).Message);
    }

    [Fact]
    public void A_file_that_is_missing_or_a_folder_is_refused_in_one_line()
    {
        using var folder = new TemporaryFolder();
        string missing = Path.Combine(folder.Path, "missing.simgraph");
        Assert.Equal($"{missing}: there is no such file", Assert.Throws<ArtifactException>(() => RunArtifact.Load(missing)).Message);
        Assert.DoesNotContain('\n', Assert.Throws<ArtifactException>(() => RunArtifact.Load(folder.Path)).Message);
    }

    private static RunArtifact Record(IScenario scenario)
    {
        RunArtifact artifact = RunRecorder.Record(scenario, new ScenarioRequest { Seed = 5 }, out bool stopped);
        Assert.False(stopped);
        return artifact;
    }

    private static byte[] ArtifactBytes(RunArtifact artifact)
    {
        using var folder = new TemporaryFolder();
        return File.ReadAllBytes(artifact.Save(folder.Path));
    }

    private static void AssertRefused(byte[] bytes)
    {
        string message = Assert.Throws<ArtifactException>(() => RunArtifact.Decode(bytes, "it")).Message;
        Assert.DoesNotContain('\n', message);
    }

    private static IEnumerable<(uint Value, ushort Question)> Choices(ChoiceRecording recording) =>
        Enumerable.Range(0, recording.Count).Select(i => (recording.ValueAt(i), recording.QuestionAt(i)));

    private sealed class EndlessLoop : IScenario
    {
        public const long StepsMax = 500_000;

        public string Name => "endless-loop";

        public string Description => "yields forever";

        public IReadOnlyList<string> RequiredProbes => [];

        public ScenarioOutcome Run(ScenarioRequest request)
        {
            var world = new World(request.ToWorldOptions() with { StepsMax = StepsMax });
            return new ScenarioOutcome(world.Run(static (_, _) => YieldAsync()), []);
        }

        private static async Task YieldAsync()
        {
            while (true)
            {
                await Task.Yield();
            }
        }
    }
}
