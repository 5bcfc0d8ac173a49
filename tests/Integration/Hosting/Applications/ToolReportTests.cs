using SimGraph.Tests.Simulation;
using Xunit;
using Xunit.Sdk;

namespace SimGraph.Tests.Hosting.Applications;

public sealed class ToolReportTests
{
    private const string Error = "error: POST /a has a lost update if two copies overlap\n  reproduce  ./simgraph repro 'a b/1.simgraph'";
    private const string Warning = "warning: GET /b is stale\n  reproduce  ./simgraph repro 2.simgraph";

    private static readonly ToolReport Report = new($"{Warning}\n\n{Error}\n\n1 test: 1 error, 1 warning.\n");

    [Fact]
    public void A_report_is_divided_into_findings_with_recordings()
    {
        Assert.Equal([Warning, Error], Report.Findings);
        Assert.Equal(["2.simgraph", "a b/1.simgraph"], Report.Recordings);
    }

    [Fact]
    public void A_missing_or_further_finding_fails()
    {
        using var folder = new TemporaryFolder();
        string expected = Path.Join(folder.Path, "findings.txt");
        File.WriteAllText(expected, "error: POST /a has a lost update\n");

        Assert.ThrowsAny<XunitException>(() => Report.Shows("^error: POST /a", "^error: GET /b"));
        Assert.ThrowsAny<XunitException>(() => Report.Lacks("^warning: "));
        Assert.ThrowsAny<XunitException>(() => Report.HasFindingsOf(expected));

        File.AppendAllText(expected, "warning: GET /b is stale\n");
        Report.HasFindingsOf(expected);
    }
}
