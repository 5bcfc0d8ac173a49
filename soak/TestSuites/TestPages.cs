using SimGraph.Hosting.Driver.Suites;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Writes the recordings of a campaign's findings, and the pages of its first errors.</summary>
internal static class TestPages
{
    public const int PagesMax = 3;

    private const int NameLengthMax = 120;

    /// <summary>Returns the report with the paths of the files. A folder that cannot be written costs only the files.</summary>
    public static SuiteReport Write(SuiteReport report, string folder, TextWriter output)
    {
        TestFinding[] findings = [.. report.Findings];
        HashSet<string> names = [];
        int pages = 0;
        try
        {
            foreach ((int index, TestFinding finding) in report.Findings.Index().Where(static one => !one.Item.IsAccepted))
            {
                string name = NameOf(finding);
                string path = Path.Join(folder, names.Add(name) ? name : $"{name}-{index + 1}");
                findings[index] = WithRecording(finding, path);
                if (finding is { Rank: FindingRank.Error, Result.Timeline.Count: > 0 } && pages++ < PagesMax)
                {
                    Directory.CreateDirectory(folder);
                    File.WriteAllText($"{path}.html", RunPage.Write(TestRecording.Of(findings[index])));
                    findings[index] = findings[index] with { Page = $"{path}.html" };
                }
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException or ArtifactException)
        {
            output.WriteLine($"--artifacts: no page was written, and no recording: {TestText.Line(exception.Message)}");
        }

        return report with { Findings = findings };
    }

    /// <summary>The file name of a failure, without an extension.</summary>
    public static string NameOf(TestFinding finding)
    {
        if (finding.Result.RequestVerdict is { } verdict)
        {
            string route = finding.Run.Requests!.Trial!.IsBackground ? "background" : finding.Run.Requests.Route;
            string words = string.Concat($"{route} {verdict.Name}".TakeLast(NameLengthMax)
                .Select(static one => char.IsAsciiLetterOrDigit(one) ? char.ToLowerInvariant(one) : ' '));
            return string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        }

        return NameOf(TestOutcome.TestOf(finding), finding.Run.Seed);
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
