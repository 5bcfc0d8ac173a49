using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Exceptions;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>The verdicts on the programs in tests/Programs/HostedPrograms/Races.</summary>
public sealed class DataRaceTests(PatchingFixture fixture) : IDisposable
{
    private readonly WarmPool _pool = WarmPool.Unchecked();

    public void Dispose() => _pool.Dispose();

    [Fact]
    public void Each_program_gets_the_verdict_of_its_class()
    {
        List<string> names = [];
        ScenarioOf("list", line => names.Add(line.Split(' ')[^1])).Run(new ScenarioRequest { Seed = 1 });
        Dictionary<string, CampaignReport> reports = names.ToDictionary(static name => name, Explore);

        Assert.InRange(names.Count, 50, int.MaxValue);
        Assert.All(names, name => Assert.Equal(name.Split('.')[0], VerdictOf(reports[name])));

        RaceWarning race = Assert.Single(reports["Racy.LockOnOneSide"].Races).Race;
        RaceSide[] sides = [.. new[] { race.First, race.Second }.OrderBy(static side => side.Place, StringComparer.Ordinal)];
        Assert.Contains("Cell.Value", race.Subject, StringComparison.Ordinal);
        Assert.Equal([("read", 0), ("wrote", 1)], sides.Select(static side => (side.Place.Split(' ')[0], side.Locks.Count)));
        Assert.All(sides, static side => Assert.Contains("LockOnOneSide", side.Stack, StringComparison.Ordinal));
        Assert.Contains("RaceTable.RunAsync", sides[1].Stack, StringComparison.Ordinal);
        Assert.True(race.HasBothStacks);
        Assert.Contains("changes it, holding no lock", reports["Corrupting.List"].Violations[0].First.Message, StringComparison.Ordinal);

        Assert.Equal(RaceKind.Publication, Assert.Single(reports["Racy.LazyReference"].Races).Race.Kind);
        Assert.Equal(RaceKind.Access, Assert.Single(reports["Racy.ReplacedReference"].Races).Race.Kind);
        Assert.All(
            ["Racy.PublishedUnderLock", "Racy.StringPublishedUnderLock", "Racy.StructPublishedUnderLock"],
            name => Assert.Equal(RaceKind.Publication, Assert.Single(reports[name].Races).Race.Kind));
        Assert.All(
            ["Racy.CopiedOutsideLock", "Racy.ClearedUnderLock", "Racy.PublishedUnderDifferentLocks"],
            name => Assert.Equal(RaceKind.Access, Assert.Single(reports[name].Races).Race.Kind));

        HostedScenario strict = ScenarioOf("Racy.Field", print: null);
        HostedPlan plan = strict.Plans[0] with { System = strict.Plans[0].System with { ForbidsRaces = true } };
        Assert.Equal(HostedChecks.DataRace, strict.Run(new ScenarioRequest { Seed = 1 }, plan).Result.Violation?.Name);
    }

    [Fact, Nightly("hosting")]
    public async Task A_warning_keeps_the_exit_code_and_a_baseline_accepts_it()
    {
        using var tool = new HostedTool(fixture);
        string[] command = ["host", "--machine", $"m={BuiltPrograms.QuotedHosted} races Racy.Sleep", "--races", "--seeds", "1"];

        Assert.Contains("warning: m has a data race", await tool.RunAsync(0, command), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "data race", await tool.RunAsync(0, [.. command, "--baseline", "known.txt", "--update-baseline"]), StringComparison.Ordinal);
    }

    private static string VerdictOf(CampaignReport report) => report switch
    {
        { Violations: [{ First.Name: HostedChecks.CollectionRace }] } => "Corrupting",
        { Violations: [{ First.ExceptionType: "System.ArgumentOutOfRangeException" }] } => "Failing",
        { Violations: [var other, ..] } => other.First.Message,
        { Races: [] } => "Ordered",
        _ => "Racy",
    };

    // The profile has no stalls, so only a reversal changes the order of accesses that are 20 ms apart.
    private CampaignReport Explore(string name)
    {
        HostedScenario scenario = ScenarioOf(name, print: null);
        var options = new ExplorerOptions
        {
            Seeds = 4,
            Jobs = 1,
            Profile = Profiles.Lite,
            RunTimeMax = TimeSpan.MaxValue,
            Sweeps = scenario.CreatePlanner(Profiles.Lite),
        };
        return new Explorer(scenario, options, new SeedSource(1, options.Sweeps)).Run(TestContext.Current.CancellationToken);
    }

    private HostedScenario ScenarioOf(string name, Action<string>? print) =>
        new(new HostedPlan
        {
            Machines = [$"m={BuiltPrograms.QuotedHosted} races {name}"],
            FindsRaces = true,
            RunTimeout = RealTime.NoTimeout,
        })
        {
            Runtime = fixture.Runtime,
            Warm = _pool,
            Print = print,
        };
}
