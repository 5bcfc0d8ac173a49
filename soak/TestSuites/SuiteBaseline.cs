using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.TestSuites;

/// <summary>Applies a baseline to the report of tests.</summary>
internal static class SuiteBaseline
{
    /// <summary>Marks the accepted findings, and notes the lines that have matched nothing.</summary>
    public static SuiteReport Apply(Baseline baseline, SuiteReport report)
    {
        Finding[] findings = [.. report.Findings.Select(FindingText.Describe)];
        IEnumerable<BaselineLine> unused = baseline.Unused(findings, report.Search?.UsedAcceptedTables ?? []);
        List<string> notes = report.IsInterrupted ? [] : baseline.DescribeUnused(unused.Where(line => Concerns(line, report)));
        if (notes is not [] && report.Search is not null && (report.IsShard || report.IsFiltered || report.Remainder is not null))
        {
            notes.Add("This command has not tried all requests, so another one may need such a line.");
        }

        return report with
        {
            Findings = [.. report.Findings.Zip(findings, (found, finding) => found with { IsAccepted = baseline.Accepts(finding) })],
            BaselineNotes = notes,
        };
    }

    // Several commands may share a file.
    private static bool Concerns(BaselineLine line, SuiteReport report)
    {
        bool isOfCopies = line is { Subject: Finding.AnySubject, Kind: nameof(TestVerdict.CollectionRace) or nameof(TestVerdict.Hung) };
        if (line.Suite is null || line.Kind == nameof(TestVerdict.Request) || isOfCopies)
        {
            // Any other line may be needed by a route that was left out.
            return report.Search is { Unselected: [], OfOtherShards: [] }
                || report.Search?.Coverage.Any(route => line.Names(route.Route.ToString())) == true;
        }

        if (report.IsShard || report.IsFiltered)
        {
            return report.Tests.Any(test => test.Test.Name == line.Subject);
        }

        return line.Suite != Finding.Simulation;
    }
}
