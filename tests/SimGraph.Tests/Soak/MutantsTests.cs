using SimGraph.Properties;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;
using SimGraph.Soak.Tools.Mutants;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak;

public sealed class MutantsTests
{
    private static readonly MutantsOptions Options = new(TimeSpan.FromSeconds(60), Jobs: 1, KeepFolder: null);

    [Fact]
    public void The_index_matches_the_patches_and_names_existing_scenarios_and_tests()
    {
        PlantedIndex index = PlantedIndex.Load(RepositoryFiles.Find("properties", "planted"));
        string[] sources = [.. TestProgram.FilesIn(RepositoryFiles.Find(), "*.cs")];
        Assert.NotEmpty(index.Defects);
        Assert.All(index.Defects, defect =>
        {
            Assert.All(defect.Scenarios, scenario => Assert.Contains(ScenarioCatalog.All, known => known.Name == scenario));
            if (defect.Test is { } test)
            {
                string[] names = test.Split('.');
                Assert.Single(
                    sources.Where(source => Path.GetFileName(source).Split('.')[0] == names[0]).Select(File.ReadAllText),
                    text => text.Contains($" {names[1]}(", StringComparison.Ordinal));
                Assert.NotNull(defect.Note);
            }
        });
    }

    [Theory]
    [InlineData("", "cannot be read")]
    [InlineData("[", "cannot be read")]
    [InlineData("""[{ "patch": "X01-a", "title": "a", "scenarios": ["s"], "speed": 1 }]""", "cannot be read")]
    [InlineData("""[{ "patch": "X01-a", "title": " ", "scenarios": ["s"] }]""", "'X01-a' has no title")]
    [InlineData("""[{ "patch": "X01-a", "title": "a" }]""", "'X01-a' needs either")]
    [InlineData("""[{ "patch": "X01-a", "title": "a", "scenarios": ["s"], "test": "T.t" }]""", "'X01-a' needs either")]
    [InlineData("""[{ "patch": "X01-a", "title": "a", "scenarios": ["s"], "case": "c" }]""", "'X01-a' has a case, but no test")]
    [InlineData("""[]""", "'X01-a.patch' has no row")]
    [InlineData(
        """[{ "patch": "X01-a", "title": "a", "scenarios": ["s"] }, { "patch": "X01-a", "title": "b", "test": "T.t" }]""",
        "'X01-a' has two rows")]
    [InlineData(
        """[{ "patch": "X01-a", "title": "a", "scenarios": ["s"] }, { "patch": "X02-b", "title": "b", "test": "T.t" }]""",
        "'X02-b' has a row and no patch")]
    public void An_error_in_the_index_is_reported(string json, string expected)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(Path.Combine(folder.Path, "X01-a.patch"), string.Empty);
        File.WriteAllText(Path.Combine(folder.Path, PlantedIndex.FileName), json);
        UsageException error = Assert.Throws<UsageException>(() => PlantedIndex.Load(folder.Path));
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Defects_are_selected_by_id_or_by_the_name_of_a_patch()
    {
        PlantedIndex index = PlantedIndex.Load(RepositoryFiles.Find("properties", "planted"));
        Assert.Equal(index.Defects, index.Select([]));
        Assert.Equal(["C10", "C10", "C10"], index.Select(["c10"]).Select(defect => defect.Id));
        Assert.Equal(
            ["C02-vote-not-persisted", "C10-members-never-expire"],
            index.Select(["C10-members-never-expire", "C02"]).Select(defect => defect.Patch));
        Assert.Equal(
            "--only: there is no planted defect 'C99'; `simgraph-tools mutants --list` lists them",
            Assert.Throws<UsageException>(() => index.Select(["C02", "C99"])).Message);
    }

    [Fact]
    public void Planting_defects_requires_a_checkout()
    {
        using var folder = new TemporaryFolder();
        Assert.StartsWith(
            "this needs a checkout of SimGraph", Assert.Throws<UsageException>(() => Checkout.Find(folder.Path)).Message,
            StringComparison.Ordinal);
        Assert.Equal(Path.GetDirectoryName(RepositoryFiles.Find("SimGraph.sln")), Checkout.Find(AppContext.BaseDirectory).Root);
    }

    [Fact]
    public void A_kept_workspace_must_be_new_and_a_temporary_workspace_is_deleted()
    {
        using var folder = new TemporaryFolder();
        string kept = Path.Combine(folder.Path, "kept");
        new Workspace(kept, TextWriter.Null).Dispose();
        Assert.True(Directory.Exists(kept));
        Assert.Throws<UsageException>(() => new Workspace(folder.Path, TextWriter.Null));

        Workspace workspace = new Workspace(keepFolder: null, TextWriter.Null);
        File.WriteAllText(Path.Combine(workspace.Folder, "file"), "text");
        workspace.Dispose();
        Assert.False(Directory.Exists(workspace.Folder));
    }

    [Fact]
    public async Task When_all_defects_are_found_the_table_lists_their_violations_and_the_targets_are_met()
    {
        (int exitCode, string output) = await RunAsync(
            new FakeTester(
                Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 2),
                Found("X02-b", ViolationClass.Leak, "test.second", seed: 1, cpuSeconds: 4),
                Tested("X03-c", DefectVerdict.FoundByTest)));
        Assert.Equal(ExitCodes.Held, exitCode);
        foreach (string expected in (string[])
            [
                "X01  safety: test.first, seed 7, 7 runs, 4.0 s, 2.0 s of CPU time: title of X01-a",
                "X02  leak: test.second, seed 1, 1 run, 8.0 s, 4.0 s of CPU time: title of X02-b",
                "X03  test: Tests.Fails: title of X03-c",
                "2 found, 1 found by a test, 0 survived, 0 not tried",
                "median of those found: 3.0 s of CPU time",
                "longest: X02-b, 8.0 s, 4.0 s of CPU time",
                "met     every listed defect that only a test can show is found by it: 1 of 1",
                "met     every listed defect that runs can show is found: 2 of 2",
                "met     median below 10.0 s of CPU time: 3.0 s",
                "met     none over 10 min: the longest took 8.0 s",
            ])
        {
            Assert.Contains(expected, output, StringComparison.Ordinal);
        }

        Assert.Matches(@"\n  X01 +title of X01-a +safety: test\.first +7 +7 +4\.0 +2\.0 *\n", output);
    }

    [Fact]
    public async Task A_surviving_defect_gives_exit_code_2_and_misses_the_target()
    {
        (int exitCode, string output) = await RunAsync(
            new FakeTester(
                Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 20),
                new DefectOutcome { Defect = Explored("X02-b"), Verdict = DefectVerdict.Survived, Runs = 50,
                WallTime = TimeSpan.FromMinutes(11) },
                NotTried("X03-c")));
        Assert.Equal(2, exitCode);
        Assert.Contains("X02  SURVIVED, 50 runs, 660.0 s", output, StringComparison.Ordinal);
        Assert.Contains("missed  every listed defect that runs can show is found: 1 of 3", output, StringComparison.Ordinal);
        Assert.Contains("missed  median below 10.0 s of CPU time: 20.0 s", output, StringComparison.Ordinal);
        Assert.Contains("missed  none over 10 min: the longest took 660.0 s", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_defect_survives_if_its_test_passes()
    {
        (int exitCode, string output) = await RunAsync(
            new FakeTester(Tested("X01-a", DefectVerdict.Survived), Tested("X02-b", DefectVerdict.FoundByTest)));
        Assert.Equal(2, exitCode);
        Assert.Contains("X01  SURVIVED Tests.Fails: title of X01-a", output, StringComparison.Ordinal);
        Assert.Contains("0 found, 1 found by a test, 1 survived, 0 not tried", output, StringComparison.Ordinal);
        Assert.Contains("missed  every listed defect that only a test can show is found by it: 1 of 2", output, StringComparison.Ordinal);
        Assert.DoesNotContain("that runs can show", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_defect_that_cannot_be_tried_fails_the_command()
    {
        (int exitCode, string output) = await RunAsync(
            new FakeTester(NotTried("X01-a"), Found("X02-b", ViolationClass.Unhandled, "Exception", seed: 1, cpuSeconds: 1)));
        Assert.Equal(ExitCodes.Harness, exitCode);
        Assert.Contains("NOT TRIED: the patch does not apply", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interrupt_prints_partial_results_and_exits_with_130()
    {
        using var interrupt = new CancellationTokenSource();
        var tester = new FakeTester(
            Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 2),
            Found("X02-b", ViolationClass.Safety, "test.second", seed: 1, cpuSeconds: 2))
        {
            AfterFirst = interrupt.Cancel,
        };
        (int exitCode, string output) = await RunUntilAsync(tester, interrupt.Token);
        Assert.Equal(130, exitCode);
        Assert.Contains("1 found, 0 survived", output, StringComparison.Ordinal);
        Assert.Contains("Interrupted.", output, StringComparison.Ordinal);
        Assert.Contains("missed  every listed", output, StringComparison.Ordinal);
        Assert.DoesNotContain("X02", output, StringComparison.Ordinal);
    }

    [Fact]
    public void The_markdown_table_escapes_its_cells()
    {
        DefectOutcome found = Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 2) with { Scenario = "cluster" };
        found = found with { Defect = found.Defect with { Title = "a | b" } };
        using var writer = new StringWriter();
        MutantsMarkdown.Write(new MutantsResult([found, Tested("X02-b", DefectVerdict.FoundByTest)], Interrupted: false), Options, writer);
        Assert.Contains(
            "| X01 | a \\| b | cluster | safety: `test.first` | 7 | 7 | 4.0 | 2.0 |", writer.ToString(), StringComparison.Ordinal);
        Assert.Contains(
            "| X02 | title of X02-b | test | `Tests.Fails` (no run shows it) |  |  |  |  |", writer.ToString(), StringComparison.Ordinal);
        Assert.Contains("- met: every listed defect", writer.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shrunk_failures_are_reported_with_their_sizes_and_the_median()
    {
        var small = new ShrinkSummary { Operations = 1, Faults = 0, Steps = 50, Runs = 9, WallSeconds = 3, IsFinished = true };
        DefectOutcome first = Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 2) with { Shrunk = small };
        DefectOutcome second = Found("X02-b", ViolationClass.Safety, "test.second", seed: 1, cpuSeconds: 2) with
        {
            Shrunk = small with { Operations = 30, Faults = 1, WallSeconds = 60, IsFinished = false },
        };
        const string Target = "shrunk to 10 operations, 3 faults in 60 s, median: 15.5, 0.5, 31.5 s";
        const string Reached = "shrunk to at most 10 operations and 3 faults: 1 of 2";
        (_, string output) = await RunAsync(new FakeTester(first, second));
        Assert.Contains("X01-a: 1 operation, 0 faults in 3.0 s\n", output.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Contains(Reached, output, StringComparison.Ordinal);
        Assert.Contains($"missed  {Target}", output, StringComparison.Ordinal);
        using var writer = new StringWriter();
        MutantsMarkdown.Write(new MutantsResult([first, second], Interrupted: false), Options, writer);
        Assert.Contains(
            "| 1 | 1 | 4.0 | 2.0 | 30 operations, 1 fault in 60.0 s, not to its end |", writer.ToString(), StringComparison.Ordinal);
        Assert.Contains($"- missed: {Target}", writer.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unsuccessful_campaigns_count_towards_the_time_per_find()
    {
        DefectOutcome found = Found("X01-a", ViolationClass.Safety, "test.first", seed: 7, cpuSeconds: 2);
        DefectOutcome missed = found with { Verdict = DefectVerdict.Survived, CpuTime = TimeSpan.FromSeconds(10) };
        (_, string output) = await RunAsync(
            new FakeTester(found with { Campaigns = new([found, missed, found]), EditedCampaigns = new([missed, missed, missed]) }));
        Assert.Contains(
            "X01-a: found in 2 of 3 campaigns, 7.0 s of CPU time for each find; with the edit: found in 0 of 3 campaigns\n", output,
            StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_shows_the_scenario_or_test_of_each_defect()
    {
        using var output = new StringWriter();
        MutantsView.WriteList(
            [Explored("X01-a"), ShownByTest("X02-bcd")],
            Terminal.Of(output, TextWriter.Null, isInteractive: false, CancellationToken.None));
        Assert.Equal(
            "X01-a    cluster: title of X01-a\nX02-bcd  test Tests.Fails: title of X02-bcd\n", output.ToString().ReplaceLineEndings("\n"));
    }

    [Fact]
    public void A_run_writes_its_summary_to_a_file()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Combine(folder.Path, "summary.json");
        IScenario[] scenarios = [ExplorationScenario.Failing(ViolationClass.Leak)];
        CommandRun run = CommandRun.Of(
            scenarios, "run", "--scenario", "failing", "--seeds", "3", "--from", "11", "--artifacts", folder.Path, "--summary", path);
        RunSummary summary = Assert.IsType<RunSummary>(RunSummary.TryRead(path));
        RunSummaryViolation violation = Assert.Single(summary.Violations);
        Assert.Equal(
            (4, 4, "failing", "swarm", 11UL, 1L, false),
            (run.ExitCode, summary.ExitCode, summary.Scenario, summary.Profile, summary.FromSeed, summary.Runs, summary.Interrupted));
        Assert.Equal((ViolationClass.Leak, "test.failing", 11UL, 1L), (violation.Class, violation.Name, violation.Seed, violation.Runs));
        Assert.Equal(Assert.Single(Directory.GetFiles(folder.Path, "*-swarm-11.simgraph")), violation.Artifact);
        Assert.True(summary.CpuSeconds >= 0 && summary.WallSeconds > 0);
    }

    private static Task<(int ExitCode, string Out)> RunAsync(FakeTester tester) =>
        RunUntilAsync(tester, TestContext.Current.CancellationToken);

    private static async Task<(int ExitCode, string Out)> RunUntilAsync(FakeTester tester, CancellationToken interrupted)
    {
        using var output = new StringWriter();
        var terminal = Terminal.Of(output, TextWriter.Null, isInteractive: false, interrupted);
        int exitCode = await new MutantsRun([.. tester.Defects], tester, jobs: 1, terminal)
            .RunAsync(result => MutantsView.Write(result, terminal));
        return (exitCode, output.ToString().ReplaceLineEndings("\n"));
    }

    private static DefectOutcome Found(string patch, ViolationClass violationClass, string name, ulong seed, double cpuSeconds) => new()
    {
        Defect = Explored(patch),
        Verdict = DefectVerdict.Found,
        Shown = new RunSummaryViolation { Class = violationClass, Name = name, Message = "found", Seed = seed, Runs = 1 },
        Runs = (long)seed,
        WallTime = TimeSpan.FromSeconds(2 * cpuSeconds),
        CpuTime = TimeSpan.FromSeconds(cpuSeconds),
    };

    private static DefectOutcome NotTried(string patch) =>
        new() { Defect = Explored(patch), Verdict = DefectVerdict.NotTried, Problem = "the patch does not apply" };

    private static PlantedDefect Explored(string patch) => new() { Patch = patch, Title = $"title of {patch}", Scenarios = ["cluster"] };

    private static DefectOutcome Tested(string patch, DefectVerdict verdict) => new() { Defect = ShownByTest(patch), Verdict = verdict };

    private static PlantedDefect ShownByTest(string patch) => new()
    {
        Patch = patch,
        Title = $"title of {patch}",
        Test = "Tests.Fails",
        Note = "no run shows it.",
    };
}
