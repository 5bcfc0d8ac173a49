using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SnapshotTests
{
    private const ulong OrdinaryHash = 7;

    private static readonly TestRun Screening = new([ScriptedSuite.Test("A.B")], TestRun.QuietSeed) { Requests = new() { Target = 0 } };
    private static readonly TestRun Grouped = new(Screening.Tests, TestRun.FirstGroupedSeed);

    [Fact]
    public void Only_trials_of_one_request_and_seeds_of_one_group_begin_alike()
    {
        TestRun[] runs =
        [
            Screening, Screening with { Requests = new() { Target = 0, Trial = new(new OverlapTrial()) } },
            Screening with { Requests = new() { Target = 1 } },
            Screening with { Tests = [ScriptedSuite.Test("A.C")] },
            Screening with { SeesRealPaths = true },
            Grouped, Grouped with { Seed = Grouped.Seed + 15 },
            Grouped with { Seed = Grouped.Seed + 16 },
        ];

        Assert.Equal([2, 1, 1, 1, 2, 1], runs.GroupBy(static run => RequestOf(run).Beginning()).Select(static same => same.Count()));
        Assert.Equal([runs[0], runs[4]], runs[..5].DistinctBy(static run => RequestOf(run).Beginning(BranchPoint.Fixtures)));
        Assert.Null(RequestOf(Grouped with { Seed = 1 }).Beginning());
        Assert.Null((RequestOf(Screening) with { SendsEvents = true }).Beginning());
    }

    [Theory]
    [InlineData(null, OrdinaryHash, null, 64, 3, "^$")]
    [InlineData(null, 8, null, 1, 64, "^[^\n]*differs from the ordinary run[^\n]*$")]
    [InlineData(null, OrdinaryHash, "it is blocked", 1, 63, "^[^\n]*failed .it is blocked[^\n]*$")]
    [InlineData("off", 8, null, 0, 64, "^$")]
    [InlineData("compare", OrdinaryHash, null, 64, 64, "equals")]
    public void The_ordinary_run_is_the_reference(string? mode, ulong hash, string? failure, int copies, int ordinary, string note)
    {
        List<string> notes = [];
        List<bool> areCopies = [];
        var policy = new SnapshotPolicy(mode, notes.Add);
        RunResult usual = ScriptedScenario.WorldOf(Screening, ScriptedSuite.Passed) with { Hash = OrdinaryHash };

        for (int run = 0; run < 64; run++)
        {
            Assert.Equal(OrdinaryHash, policy.Run(RequestOf(Screening), Execute).Hash);
        }

        Assert.Equal((copies, ordinary), (areCopies.Count(static isCopy => isCopy), areCopies.Count(static isCopy => !isCopy)));
        Assert.Matches(note, string.Join('\n', notes));

        (RunResult, CopyAttempt?) Execute(HostedRequest request)
        {
            areCopies.Add(request.AllowsCopy);
            return request.AllowsCopy ? (usual with { Hash = hash }, new CopyAttempt(failure)) : (usual, null);
        }
    }

    [Fact]
    public void A_copy_with_the_right_hash_and_another_answer_is_discarded()
    {
        List<string> notes = [];

        RunResult result = new SnapshotPolicy(mode: null, notes.Add).Run(
            RequestOf(Screening), static run => run.AllowsCopy ? (Answering(500), new CopyAttempt(null)) : (Answering(200), null));

        Assert.Equal(200, ((TestRunResult)result.Workload!).Requests!.Trials[0].First.Status);
        Assert.Contains("other answers or rows", Assert.Single(notes), StringComparison.Ordinal);

        static RunResult Answering(int status) => ScriptedScenario.WorldOf(
            Screening, ScriptedSuite.Passed with { Requests = new() { Trials = [new(new(Reference.Once), new(status))] } });
    }

    [Theory]
    [InlineData(true, true, 32)]
    [InlineData(true, false, 0)]
    [InlineData(false, true, 0)]
    public void Later_seeds_of_tests_with_servers_run_in_groups(bool hasServers, bool isAllowed, int grouped)
    {
        var suite = new ScriptedSuite(
            [ScriptedSuite.Test("A.B"), ScriptedSuite.Test("C.D")], _ => ScriptedSuite.Passed with { BeginsWithServers = hasServers });

        suite.Explore(new() { Seeds = 63, AddsGroupedSeeds = isAllowed });

        TestMethod[] tests = [.. suite.Runs.Where(static run => run.IsGrouped).Select(static run => run.Tests[0])];
        Assert.Equal(grouped, tests.Length);
        Assert.All(tests.Chunk(16), static group => Assert.Single(group.Distinct()));
    }

    private static HostedRequest RequestOf(TestRun run) => new(run.Seed, (HostedPlan)TestPlan.CaseOf(new HostedPlan(), run).Plan);
}
