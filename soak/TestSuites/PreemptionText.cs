using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Strategies;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Says which bound on preemptions each test has finished, and what such a bound leaves out.</summary>
internal static class PreemptionText
{
    private static readonly string[] Limits =
    [
        "A preemption lets another ready thread run: where a thread starts or continues, or before your code uses a field, an array",
        "element, a collection, or an object of System.Threading such as a lock or a channel. Not covered: preemptions inside .NET,",
        "packages, static constructors and shared fixtures, or before other calls, such as of File; a timer that overtakes a slow",
        "thread; reordered memory accesses. Seed 0 fixes the pool, the date and random values.",
    ];

    /// <summary>Returns no lines unless the campaign had a bound.</summary>
    public static IEnumerable<string> Lines(SuiteReport report)
    {
        if (report.Preemptions is not { } bound)
        {
            return [];
        }

        IEnumerable<string> tests = report.Tests.Where(static test => test.Quiet != TestVerdict.Skipped)
            .Select(test => $"  {TestText.Line(test.Test.Name)} {Describe(test.Schedules, bound)}");
        return [$"Schedules with at most {Quantity.Count(bound, "preemption")}:", .. tests, .. Limits];
    }

    /// <summary>The same for a result file, whose summary has no room for a line for each test.</summary>
    public static IEnumerable<string> Summary(SuiteReport report)
    {
        if (report.Preemptions is not { } bound)
        {
            return [];
        }

        int finished = report.Tests.Count(test => test.Schedules?.Covers(bound) == true);
        string tests = Quantity.Count(finished + report.TestsBelow(bound), "test");
        string preemptions = Quantity.Count(bound, "preemption");
        return [$"{finished} of {tests} passed every schedule with at most {preemptions}.", string.Join(' ', Limits)];
    }

    /// <summary>A sentence without its subject, the test.</summary>
    public static string Describe(ScheduleCoverage? coverage, int bound)
    {
        string obstacle = coverage?.Obstacle ?? "the search was stopped early";
        if (coverage?.Bound is not { } finished)
        {
            return $"finished no bound: {obstacle}.";
        }

        string schedules = coverage.Schedules == 1 ? "its one schedule passes" : $"all {Quantity.Count(coverage.Schedules)} schedules pass";
        if (!coverage.Covers(bound))
        {
            return $"finished only the bound {finished}: {schedules}, but {obstacle}.";
        }

        return $"finished the bound {bound}: {schedules}.{(coverage.IsComplete ? " No schedule has more preemptions." : string.Empty)}";
    }
}
