using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>What a session was to explore, and has left out or barely begun. A pass says little about these.</summary>
/// <param name="totals">What the session has run.</param>
/// <param name="scenarios">The names of the chosen scenarios, and of the suites that were not even built.</param>
/// <param name="tests">The chosen tests of the suites.</param>
internal sealed class SessionGaps(
    IReadOnlyList<ScenarioTotals> totals, IReadOnlyList<string> scenarios, IReadOnlyList<(string Suite, string Test)> tests)
{
    /// <summary>With fewer runs, even a bug that fails one run in ten is missed in more than about 5 % of the sessions.</summary>
    private const int RunsMin = 30;

    private const int ProbeWidth = 120;

    /// <summary>The required probes that too few runs have tried to reach.</summary>
    public IReadOnlyList<ProbeGap> Probes { get; init; } = [];

    /// <summary>The verdict of a valid session without failures.</summary>
    public string Verdict
    {
        get
        {
            long runs = totals.Sum(static total => total.Runs);
            if (runs < RunsMin)
            {
                return $"Passed, but with only {Quantity.Count(runs, "run")}, which proves little";
            }

            return Sentences().Any() ? "Passed, but the session was too short to explore everything" : "Passed";
        }
    }

    public IEnumerable<string> Sentences()
    {
        IEnumerable<string> partsOfSuites =
            from test in tests
            group test by test.Suite into suite
            let missing = suite.Count(test => !HasRun(test.Suite, test.Test))
            where missing > 0
            select $"{missing} of {Quantity.Count(suite.Count(), "test")} of {suite.Key}";
        string[] omitted = [.. scenarios.Where(name => RunsOf(name) == 0), .. partsOfSuites];
        if (omitted is not [])
        {
            yield return $"Not run: {string.Join(", ", omitted)}. A longer --time reaches them.";
        }

        string[] brief = [.. scenarios.Where(name => RunsOf(name) is > 0 and < RunsMin).Select(name => $"{name} ({RunsOf(name)})")];
        if (brief is not [])
        {
            yield return $"Fewer than {RunsMin} runs: {string.Join(", ", brief)}.";
        }

        string[] probes = [.. Probes.SelectMany(static gap => gap.Probes.Select(probe => $"{probe} in {gap.Scenario}"))];
        foreach (string list in WrappedList.Lines(probes, ProbeWidth, linesMax: 1))
        {
            yield return $"Required probes that no run has hit yet: {list}.";
        }
    }

    private long RunsOf(string scenario) => totals.Where(total => total.Scenario == scenario).Sum(static total => total.Runs);

    private bool HasRun(string suite, string test) => totals.Any(one => one.Scenario == suite && one.Profile == test && one.Runs > 0);
}
