using System.Text.RegularExpressions;
using System.Xml.Linq;
using SimGraph.Simulation.Suites;
using SimGraph.Soak;
using SimGraph.Soak.Commands.Coyote;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>
/// Runs sessions with the real test programs. The projects of the temporary checkout build nothing, because other tests run these programs
/// concurrently.
/// </summary>
public sealed class SuiteTests : IDisposable
{
    private readonly TemporaryFolder _checkout = new();

    public SuiteTests()
    {
        File.WriteAllText(PathOf("SimGraph.sln"), string.Empty);
        foreach (TestSuite suite in TestSuite.All.Where(static suite => suite.Name is "coyote" or "stops"))
        {
            string folder = Directory.CreateDirectory(PathOf($"properties/{suite.Name}")).FullName;
            File.WriteAllText(
                Path.Join(folder, $"{suite.Program}.csproj"), """<Project><Target Name="Build" /><Target Name="Restore" /></Project>""");
            Directory.CreateSymbolicLink(
                Path.Join(folder, "bin"), Path.Join(TestProgram.FolderOf(new Checkout(RepositoryFiles.Find()), suite.Program), "bin"));
        }
    }

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public void The_repository_has_the_program_of_each_suite() => Assert.All(
        TestSuite.All, static suite => Assert.NotNull(TestProgram.FolderOf(new Checkout(RepositoryFiles.Find()), suite.Program)));

    [Theory, Nightly("commands")]
    [InlineData("coyote", "planted-lost-wakeup", 3, "Deadlock", 2)]
    [InlineData("stops", "planted-TasksEnd", 4, "stop.outlived", 1)]
    public async Task A_failure_has_a_signature_a_row_and_commands_that_repeat_it(
        string suite, string test, int exitCode, string signature, int commands)
    {
        string[] soak = ["soak", "--scenario", $"{suite}/{test}", "--time", "1ms", "--junit", "j"];
        string report = await RunAsync(exitCode, soak);
        Assert.Contains($"New: {test} ({signature}) in {suite}", report);
        XElement row = XElement.Load(PathOf("j")).Descendants("failure").Single().Parent!;
        Assert.Equal((suite, test), (row.Attribute("classname")!.Value, row.Attribute("name")!.Value));

        MatchCollection repeats = Regex.Matches(report, " (repro .*)");
        Assert.Equal(commands, repeats.Count);
        foreach (Match repeat in repeats)
        {
            Assert.Contains(signature, await RunAsync(exitCode, repeat.Groups[1].Value.Split(' ')));
        }

        Assert.Matches("(?s)seeds from 1: .*0 new, 1 known", await RunAsync(exitCode, soak));
    }

    [Theory]
    [InlineData("coyote/planted-lost-wakeup", 3, "Only the failing schedule: .*", Traits = [NightlyAttribute.Trait, "commands"])]
    [InlineData("stops/planted-TasksEnd", 4, "StopPlan .*")]
    public async Task The_seed_determines_the_schedule_or_plan(string test, int exitCode, string found)
    {
        async Task<string> RepeatAsync(string seed) =>
            Regex.Match(await RunAsync(exitCode, "repro", seed, "--scenario", test), found).Value;
        string first = await RepeatAsync("1");
        Assert.Equal(first, await RepeatAsync("1"));

        // The first seed of the second shard, which has the same lower 32 bits.
        Assert.NotEqual(first, await RepeatAsync($"{(1UL << 40) + 1}"));
    }

    [Fact, Nightly("commands")]
    public async Task Each_session_continues_after_the_seeds_of_the_previous_session()
    {
        string[] soak = ["soak", "--scenario", "coyote/operation-gate", "--scenario", "stops/WorkerPool", "--time", "1ms", "--jobs", "2"];
        Assert.Matches(@"(?s)Passed.*coyote: [\d,]+ Coyote schedules.*stops: [\d,]+ FsCheck stop plans", await RunAsync(0, soak));
        await RunAsync(0, soak);
        using var database = SoakDatabase.OpenFile(PathOf("soak.db"));
        Assert.All(["coyote", "stops"], suite =>
        {
            List<object[]> turns = database.Query("SELECT first_seed, runs FROM turn WHERE scenario = @p0 ORDER BY 1", suite);
            Assert.Equal([1, 1 + (long)turns[0][1]], turns.Take(2).Select(static turn => (long)turn[0]));
        });
    }

    [Fact, Nightly("commands")]
    public async Task The_search_of_three_nodes_reports_the_schedules_and_states_of_each_subject()
    {
        string report = await RunAsync(0, "coyote", "--three-nodes", "--time", "1ms", "--jobs", "1");

        // The time is over before the first schedule ends, so each of the nine tests runs only one.
        Assert.Matches(@"(?m)^election +3 +\d{2,} .*\nreplication +3 +\d{2,} .*\nshutdown +3 +\d{2,} ", report);
        Assert.Contains("New states still appear", report);
        Assert.Matches(@"finished schedules in which it occurred:(\n.*)*\n +[12] of 9  a crash\n", report);
        Assert.Contains("The schedules are a sample", report);
    }

    [Fact, Nightly("commands")]
    public async Task The_search_of_all_tests_includes_the_components_but_no_planted_defect() => Assert.Matches(
        @"(?m)^shutdown +3 .*\ncomponents +(\d+) +- +- .* \1 other tests", await RunAsync(0, "coyote", "--time", "1ms", "--jobs", "1"));

    [Fact, Nightly("commands")]
    public async Task A_failure_ends_the_search_of_three_nodes_and_both_of_its_commands_repeat_it()
    {
        using var output = new StringWriter();
        CoyoteRun run = await SearchOfAsync("planted-lost-wakeup", output, TestContext.Current.CancellationToken);
        Assert.Equal(3, await run.ExploreAsync(TimeSpan.FromHours(1), jobs: 2, firstSeed: 1));
        Assert.Equal(2, Directory.GetFiles(PathOf("artifacts"), "*.trace").Length);
        Assert.DoesNotContain("No new states", output.ToString());
        Assert.DoesNotContain("Faults and events", output.ToString());

        MatchCollection repeats = Regex.Matches(output.ToString(), @" repro (\S+)( --scenario \S+)?");
        Assert.Equal(2, repeats.Count);
        Assert.Contains("Deadlock", await RunAsync(3, "repro", Path.GetFullPath(repeats[0].Groups[1].Value)));
        Assert.Contains("Deadlock", await RunAsync(3, repeats[1].Value.Trim().Split(' ')));
    }

    [Fact]
    public async Task An_interrupted_search_of_three_nodes_reports_no_crash()
    {
        using var output = new StringWriter();
        using var interrupt = new CancellationTokenSource();
        CoyoteRun run = await SearchOfAsync("cluster-election", output, interrupt.Token);
        Task<int> search = run.ExploreAsync(TimeSpan.FromHours(1), jobs: 1, firstSeed: 1);
        await interrupt.CancelAsync();
        Assert.Equal(130, await search);
        Assert.Contains("Interrupted. No violation so far.", output.ToString());
    }

    [Theory]
    [InlineData("soak --scenario stops/Nothing", "stops has no test 'Nothing'; there are: AuditLog, ")]
    [InlineData("soak --scenario coyote-memory", "has no test program")]
    [InlineData("soak --scenario stops --postgres x --campaign c --seeds 1", "does not support stops")]
    [InlineData("repro 1 --scenario stops", "name one test")]
    public async Task An_invalid_suite_selection_is_refused(string command, string problem) =>
        Assert.Contains(problem, await RunAsync(1, command.Split(' ')));

    [Fact]
    public async Task A_default_session_includes_the_suites_and_ends_if_one_does_not_build()
    {
        await File.WriteAllTextAsync(
            PathOf("properties/coyote/SimGraph.Coyote.Tests.csproj"), "<Project", TestContext.Current.CancellationToken);
        Assert.Contains("does not build", await RunAsync(1, "soak"));
    }

    [Theory]
    [InlineData("Xunit.Sdk.TrueException: a stop took 4.25 s, and 4 s are its bound", "a stop took N s, and N s are its bound")]
    [InlineData("Xunit.Sdk.EqualException: Assert.Equal() Failure: Values differ\nExpected: 3", "EqualException: Assert.Equal")]
    [InlineData("Unhandled exception. System.IO.IOException: no file 'wal-7'\n at X", "IOException: no file")]
    [InlineData("Deadlock detected. Op(0) and Op(3) are paused on dependencies", "Deadlock detected")]
    [InlineData("A.B.StopReturns detected potential liveness bug in hot state 'Waiting'.", "StopReturns")]
    [InlineData("A.B.StopReturns detected liveness bug in hot state 'Waiting' at the end of program execution.", "StopReturns")]
    public void A_signature_omits_what_varies_between_seeds(string message, string detail) =>
        Assert.Equal($"t ({detail})", SuiteSignature.Of("t", new SuiteFailure(message)));

    private string PathOf(string file) => Path.Join(_checkout.Path, file);

    private async Task<CoyoteRun> SearchOfAsync(string test, TextWriter output, CancellationToken interrupt)
    {
        TestSuite suite = TestSuite.Find("coyote")!;
        var terminal = Terminal.Of(output, output, isInteractive: false, interrupt);
        string assembly = new TestProgram(suite.Program, TestProgram.OwnConfiguration, PathOf("properties/coyote")).Find();
        SuiteProgram program = await SuiteProgram.OpenAsync(suite, assembly, options: null, terminal, PathOf("artifacts"));
        return new CoyoteRun(program, [new ClusterSubject("subject", [test])], terminal);
    }

    private async Task<string> RunAsync(int exitCode, params string[] arguments)
    {
        var command = new ChildCommand(
            ChildCommand.Dotnet, ["exec", Path.Join(AppContext.BaseDirectory, "simgraph.dll"), .. arguments], _checkout.Path,
            Timeout.InfiniteTimeSpan);
        ChildResult result = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        string output = string.Join('\n', result.Out.Concat(result.Error));
        Assert.True(result.ExitCode == exitCode, $"exit code {result.ExitCode}:\n{output}");
        return output;
    }
}
