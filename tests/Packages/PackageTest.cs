using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>Runs the scenario of a package with the seeds from 1 to <c>SIMGRAPH_PACKAGE_SEEDS</c>.</summary>
internal static class PackageTest
{
    private const int DefaultSeeds = 2;

    /// <summary>A plan of a stop is much shorter than a scenario, and many plans have no call or no fault.</summary>
    private const int PlansPerSeed = 3;

    private static readonly int Seeds = NightlySettings.Read("SIMGRAPH_PACKAGE_SEEDS", DefaultSeeds);

    /// <summary>Whether a variable such as <c>SIMGRAPH_SEED</c> asks for one run with its report, or a command for the scenario.</summary>
    private static bool IsRunSelected => ScenarioCollector.IsCollecting
        || TestVariables.Read(Environment.GetEnvironmentVariable) is { Seed: not null } or { Recording: not null };

    /// <summary>Requires that every seed passes.</summary>
    public static void Passes(Func<World, IPlatform, Task> scenario, [CallerMemberName] string test = "") =>
        Check(ScenarioOf(() => SimulationTest.Run(scenario, test: test)), Seeds, bug: null, test);

    /// <summary>Requires that some seed shows a bug of the package, and that none fails otherwise.</summary>
    public static void Finds(ExpectedFailure bug, Func<World, IPlatform, Task> scenario, [CallerMemberName] string test = "") =>
        Check(ScenarioOf(() => SimulationTest.Run(scenario, test: test)), Seeds, bug, test);

    /// <summary>Judges the plans of a <see cref="StopTest"/> like <see cref="Passes"/>, or with a bug like <see cref="Finds"/>.</summary>
    public static void Stops<T>(
        Func<IPlatform, T> create, StopTestOptions<T> options, ExpectedFailure? bug = null, [CallerMemberName] string test = "")
        where T : notnull =>
        Check(ScenarioOf(() => StopTest.Run(create, options, test)), Seeds * PlansPerSeed, bug, test);

    private static IScenario ScenarioOf(Action entryPoint)
    {
        IScenario? scenario = null;
        ScenarioCollector.Collect(entryPoint, subject => scenario = (IScenario)subject);
        return scenario!;
    }

    private static void Check(IScenario scenario, int seeds, ExpectedFailure? bug, string test)
    {
        if (bug is null || IsRunSelected)
        {
            // A new process compiles .NET and the package again, which costs more than the default seeds do.
            SimulationTest.Run(scenario, options: new() { Seeds = seeds, RepeatsInNewProcess = Seeds > DefaultSeeds }, test: test);
            return;
        }

        CheckEachSeed(scenario, seeds, bug);
    }

    // SimulationTest ends soon after the first failure, so an expected one would hide the later seeds. These runs have no sweeps, and
    // no new process repeats them.
    private static void CheckEachSeed(IScenario scenario, int seeds, ExpectedFailure bug)
    {
        List<string> problems = [];
        List<KeyValuePair<string, long>> counters = [];
        bool hasFoundBug = false;
        foreach (int seed in Enumerable.Range(1, seeds))
        {
            Violation[] found = ViolationsOf(scenario, (ulong)seed, counters);
            hasFoundBug |= found.Any(bug.Matches);
            problems.AddRange(found.Where(violation => !bug.Matches(violation))
                .Select(violation => $"{TestVariables.SeedName}={seed} ends in {violation.Name}: {violation.Message}"));
        }

        if (!hasFoundBug)
        {
            problems.Add($"No seed ends in {bug}.");
        }

        if (Premises.ShortcomingOf(counters) is { } shortcoming)
        {
            problems.Add($"The test is inconclusive: {shortcoming}.");
        }

        Assert.True(problems is [], string.Join("\n\n", problems));
    }

    private static Violation[] ViolationsOf(IScenario scenario, ulong seed, List<KeyValuePair<string, long>> counters)
    {
        CampaignReport report = new Explorer(scenario, new() { FromSeed = seed, Seeds = 1, Jobs = 1 }).Run(CancellationToken.None);
        Assert.Equal(1, report.Runs);
        counters.AddRange(report.Counters);
        return [.. report.Violations.Select(static group => group.First).Union(report.Findings.Select(static finding => finding.First))];
    }
}
