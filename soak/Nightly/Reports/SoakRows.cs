using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;
using SimGraph.Soak.TestSuites;

namespace SimGraph.Soak.Nightly.Reports;

/// <summary>A row for each scenario and profile, for each route that is not fully checked, and for the validity of the session.</summary>
internal static class SoakRows
{
    public static ResultRow[] Of(SoakReport report) =>
    [
        .. report.Totals.Select(total => new ResultRow(Finding.Simulation, total.Scenario, total.Profile, total.CpuTime)
        {
            Failures =
            [
                .. report.Reasons.Where(failure => failure.Scenario == total.Scenario && failure.Profile == total.Profile)
                    .Select(failure => new ResultRow.Failure(failure.Name, report.TitleOf(failure), report.DetailsOf(failure))),
            ],
        }),
        .. report.Routes.Where(static route => route.State != RouteState.Checked).Select(TestOutcome.RowOf),
        new ResultRow(Finding.Simulation, "session", "valid", TimeSpan.Zero)
        {
            Failures = report.Shortcoming is { } reason ? [new("session", reason, string.Join('\n', report.Summary))] : [],
        },
    ];
}
