using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly;
using SimGraph.Soak.Nightly.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>The scenario must hit its probe within 200 runs.</summary>
public sealed class RequiredProbeTests : IDisposable
{
    private const string Probe = "payment.retried";
    private const string TooShort = "Passed, but the session was too short to explore everything";
    private const string NeverHit = $"Inconclusive: required, and never hit: {Probe} in 200 runs of s. These situations were not tested";

    private static readonly SessionPrograms Programs =
        new([new ExplorationScenario("s", static (_, _) => Task.CompletedTask, Probe)], Tests: null, [], new TestedBuild([]));

    private static readonly SoakOptions Options = new()
    {
        Time = default, Methods = [], Jobs = 1, FirstSeed = 1, LastSeed = 1000, Revision = "commit", IsChange = false, Folder = "",
        OnNew = null, Assembly = null, RunTimeout = default, MemoryLimit = 0, BisectTime = null, Planted = null, Build = null,
    };

    private readonly SoakDatabase _database = SoakDatabase.OpenFile(":memory:");

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData(Profiles.Swarm, 100, NeverHit)]
    [InlineData(Profiles.Swarm, 99, TooShort)]
    [InlineData(Profiles.Brutal, 100, TooShort)]
    public void The_turns_of_the_profile_swarm_count_together(string profile, long runs, string verdict)
    {
        SoakReport report = Session("build", Turn(from: 1, runs: 100), Turn(from: 101, runs, profile));

        Assert.Equal((verdict, verdict == NeverHit), (report.Verdict, report.Shortcoming is not null));
        Assert.Contains(Probe, TextReport.Plain(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("build", 101, false, NeverHit)]
    [InlineData("other", 101, false, TooShort)]
    [InlineData("build", 2, false, TooShort)]
    [InlineData("build", 101, true, "Passed")]
    [InlineData("other", 101, true, TooShort)]
    public void The_hits_and_other_seeds_of_an_earlier_session_count_for_the_same_build(string build, int from, bool hits, string verdict)
    {
        Session(build, Turn((ulong)from, runs: 100, hits: hits));

        Assert.Equal(verdict, Session("build", Turn(from: 1, runs: 100)).Verdict);
    }

    private static (Turn, TurnResult) Turn(ulong from, long runs, string profile = Profiles.Swarm, bool hits = false) => (
        new Turn("s", profile, from),
        TurnResult.Empty with { Runs = runs, ProbesHit = hits ? [Probe] : [], ProbesMissed = hits ? [] : [Probe] });

    private SoakReport Session(string build, params (Turn, TurnResult)[] turns)
    {
        var state = SoakState.BeginOrResume(_database, "commit", build, "options");
        state.Add(turns);
        state.End();
        return new SoakReport(state.ReadAll(), Programs, Options);
    }
}
