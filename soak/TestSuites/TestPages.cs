using SimGraph.Hosting.Driver.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Writes the recordings of a campaign's findings, and the pages of its first errors.</summary>
internal static class TestPages
{
    public const int PagesMax = 3;

    private const int NameLengthMax = 120;

    /// <summary>Returns the report with the paths of the files. A folder that cannot be written costs only the files.</summary>
    public static SuiteReport Write(SuiteReport report, FindingFiles files, TextWriter output)
    {
        TestFinding[] findings = [.. report.Findings];
        int pages = 0;
        string? problem = null;
        foreach ((int index, TestFinding finding) in report.Findings.Index().Where(static one => !one.Item.IsAccepted))
        {
            string path = files.Take(finding);
            try
            {
                findings[index] = WithRecording(finding, path);
                if (finding is { Rank: FindingRank.Error, Result.Timeline.Count: > 0 } && pages++ < PagesMax)
                {
                    WholeFile.Write($"{path}.html", RunPage.Write(TestRecording.Of(findings[index])));
                    findings[index] = findings[index] with { Page = $"{path}.html" };
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or ArtifactException)
            {
                problem ??= e.Message;
            }
        }

        if (problem is not null)
        {
            output.WriteLine($"--artifacts: recordings or pages are missing: {TestText.Line(problem)}");
        }

        return report with { Findings = findings };
    }

    /// <summary>The file name of a failure, without an extension.</summary>
    public static string NameOf(TestFinding finding)
    {
        if (finding.IsOfRequest)
        {
            string cause = finding.Result.RequestVerdict?.Name ?? (finding.Result.IsDeadlock ? "deadlock" : "race");
            string route = finding.Run.Requests!.Trial!.IsBackground ? "background" : finding.Run.Requests.Route;
            string words = string.Concat($"{route} {cause}".TakeLast(NameLengthMax)
                .Select(static one => char.IsAsciiLetterOrDigit(one) ? char.ToLowerInvariant(one) : ' '));
            return string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        }

        return NameOf(finding.Test, finding.Run.Seed);
    }

    public static string NameOf(string test, ulong seed)
    {
        IEnumerable<char> name = test.TakeLast(NameLengthMax)
            .Select(static one => char.IsAsciiLetterOrDigit(one) || one == '.' ? one : '_');
        return FormattableString.Invariant($"test-{string.Concat(name)}-{seed}");
    }

    private static TestFinding WithRecording(TestFinding finding, string path)
    {
        if (finding.Artifact?.SaveAs(path + RunArtifact.Extension) is not { } saved)
        {
            return finding;
        }

        return finding with { Recording = saved, Command = finding.Run.NeedsRecording ? ReproduceCommand.For(saved) : finding.Command };
    }
}
