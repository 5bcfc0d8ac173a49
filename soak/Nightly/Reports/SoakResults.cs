using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Results;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>Translates a session for result files. Its errors are the failures that make it fail.</summary>
internal static class SoakResults
{
    public static SearchResults Of(SoakReport report)
    {
        ResultRow[] rows = SoakRows.Of(report);
        var sources = new ScenarioSources(report.Scenarios);
        return new SearchResults(rows, rows.Max(static row => row.Elapsed))
        {
            Findings =
            [
                .. report.Reasons.Select(failure => FindingOf(failure, report, sources)),
                .. report.TestFindings.Where(static finding => finding.Rank == FindingRank.Warning),
            ],
            Accepted = report.Accepted.Count(),
            Shortcoming = report.Shortcoming,
        };
    }

    // The identity comes from the state, so it is the same whether this process or another one has found the failure.
    private static Finding FindingOf(SoakFailure failure, SoakReport report, ScenarioSources sources)
    {
        Finding stored = Finding.Of(new Violation(failure.Class, failure.Name, failure.Message), failure.Scenario) with
        {
            Rule = ViolationSignature.CheckOf(failure.Name),
            Basis = StoredTestRun.Of(failure)?.Basis,
            Heading = report.TitleOf(failure),
            Story = report.DetailsOf(failure).Split('\n'),
        };
        Finding? seen = report.TestFindings.FirstOrDefault(one => one.Name == failure.Name);
        return seen is null ? sources.Locate(stored) : stored with { Rule = seen.Rule, Locations = seen.Locations };
    }
}
