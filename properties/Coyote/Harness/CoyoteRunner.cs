using SimGraph.Coyote.Engine;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Coyote.Tests.Harness;

/// <summary>Runs a <see cref="ScheduleSearch"/> as the current xunit test. Each scenario adds its machines and drives their time.</summary>
internal static class CoyoteRunner
{
    /// <summary>Runs the scenario on the given number of schedules, times the factor, and fails with the bug report if one fails.</summary>
    /// <remarks>A session ignores the test's later assertions: their thresholds hold for the fixed seed, but not for every seed.</remarks>
    internal static CoyoteOutcome Explore(
        string name, int schedules, Func<Task> scenario, CoyoteLimits? limits = null, VisitedStates? states = null)
    {
        CoyoteOutcome outcome = Run(SearchOf(name, scenario, limits) with { States = states }, schedules);
        Check(name, outcome);
        return outcome;
    }

    /// <summary>Fails with the bug report if a schedule failed or did not finish.</summary>
    internal static void Check(string name, CoyoteOutcome outcome)
    {
        if (outcome.Failure(name, $"./simgraph repro \"{outcome.TraceFile}\"") is { } failure)
        {
            Assert.Fail(failure);
        }
    }

    /// <summary>Returns the outcome for the caller to check. So a session can use only the searches that are known to fail.</summary>
    internal static CoyoteOutcome Search(
        string name, int schedules, Func<Task> scenario, CoyoteLimits? limits = null, string? input = null) =>
        SuiteExploration.Current is null || name.StartsWith("planted", StringComparison.Ordinal)
            ? Run(SearchOf(name, scenario, limits) with { Input = input }, schedules)
            : CoyoteOutcome.Nothing(seed: 0);

    /// <summary>Replays the schedule of a trace.</summary>
    internal static CoyoteOutcome Replay(Func<Task> scenario, string trace, CoyoteLimits? limits = null) =>
        SearchOf("replay", scenario, limits).Replay(trace);

    private static ScheduleSearch SearchOf(string name, Func<Task> scenario, CoyoteLimits? limits) => new(
        typeof(CoyoteRunner).Assembly, $"{TestContext.Current.TestClass?.TestClassName}.{TestContext.Current.TestMethod?.MethodName}", name,
        scenario, limits ?? new CoyoteLimits());

    private static CoyoteOutcome Run(ScheduleSearch search, int schedules)
    {
        CoyoteOutcome outcome = search.Run((uint)Math.Max(1, schedules / CoyoteMode.SchedulesDivisor));
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{search.Name}: {outcome.Schedules} schedules from seed {outcome.Seed}, {outcome.Paths} distinct for their engine, longest "
                + $"{outcome.LongestSteps} steps");
        return outcome;
    }
}
