using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>What a session leaves for the next morning. After its repetitions, each session runs at least its first seed.</summary>
public sealed class NightResultTests : IDisposable
{
    private readonly SoakProject _project = new();

    public void Dispose() => _project.Dispose();

    [Fact, Nightly("commands")]
    public async Task A_baseline_accepts_a_known_failure_and_a_new_one_of_its_seed_fails_and_gets_its_own_files()
    {
        _project.Write("1.defect", "lost");
        await _project.SoakAsync(2);
        string[] baseline = ["--baseline", "accepted.txt", "--on-new", "echo \"$SIMGRAPH_FAILURE\" >> told"];
        Assert.Contains("Accepted: test.lost in files", await _project.SoakAsync(0, [.. baseline, "--update-baseline"]));
        Assert.Contains("simulation\tfiles\terror\tSafety test.lost\n", _project.Read("accepted.txt"));
        Assert.Contains("The baseline accepts 1 of them", await _project.SoakAsync(0, baseline));

        _project.Write("1.defect", "other");
        Assert.Matches("(?s)this line matched nothing: .*test.lost.*New: test.other", await _project.SoakAsync(2, baseline));

        Assert.Equal("files: test.other\n", _project.Read("told"));
        Assert.Equal(["test.lost", "test.other"], Recordings().Select(static one => one.Violation!.Name).Order());
    }

    [Fact, Nightly("commands")]
    public async Task A_simpler_run_replaces_the_report_and_the_recording()
    {
        // The first seed of the second shard ends with 7.
        _project.Write("1.defect", "long");
        _project.Write("7.defect", "long");
        await _project.SoakAsync(2);

        string output = await _project.SoakAsync(2, "--shard", "2/2");
        ulong seed = Assert.Single(Recordings()).Seed;

        Assert.InRange(seed, uint.MaxValue, ulong.MaxValue);
        Assert.Contains($"with its simplest run, seed {seed}\n", output);
        Assert.Matches($@"reproduce .* repro \S+\.simgraph.*\n +original .* repro {seed} ", output);
    }

    [Fact, Nightly("commands")]
    public async Task A_seed_that_passes_in_a_new_process_is_reported_as_that_and_has_no_command()
    {
        _project.Write("1.defect", "lost");
        await _project.SoakAsync(2);

        // The repetition of the known failure is the first run of the process.
        _project.Write("1.defect", "leftover");
        string output = await _project.SoakAsync(2, "--on-new", "echo \"$SIMGRAPH_MESSAGE [$SIMGRAPH_REPRODUCE]\" > told");

        Assert.Matches(@"(?s)New: test.leftover.*Seed \d+ of the profile brutal passes in a new process", output);
        Assert.DoesNotContain("reproduce", output);
        Assert.Matches(@"(?s)passes in a new process.* \[\]\n$", _project.Read("told"));
    }

    [Fact]
    public async Task An_endless_loop_is_reported_with_its_machine_and_its_line()
    {
        _project.Write("1.defect", "asleep");
        string[] source = await File.ReadAllLinesAsync(
            RepositoryFiles.Find("tests/Programs/SoakScenarios/FileDefectsScenario.cs"), TestContext.Current.CancellationToken);
        int line = 1 + Array.FindIndex(source, static text => text.Contains("Thread.Sleep", StringComparison.Ordinal));

        string output = await _project.SoakAsync(3, "--run-limit", "1s");

        Assert.Matches(@"a step of task \S+ of world loops", output);
        Assert.Matches($@"FileDefectsScenario\.Sleep \(FileDefectsScenario\.cs:{line}\)", output);
    }

    [Fact]
    public async Task A_run_that_loops_after_its_failure_does_not_hold_up_the_session()
    {
        _project.Write("1.defect", "stuck");

        Assert.Matches(@"(?s)New: test.stuck.*the run was at:.*FileDefectsScenario\.cs:\d+", await _project.SoakAsync(2));
    }

    private IEnumerable<RunArtifact> Recordings() =>
        Directory.GetFiles(_project.PathOf("artifacts"), "*.simgraph").Select(RunArtifact.Load);
}
