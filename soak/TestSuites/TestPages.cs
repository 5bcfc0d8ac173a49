using SimGraph.Hosting.Suites;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Writes the pages of the first errors of a campaign.</summary>
internal static class TestPages
{
    public const int PagesMax = 3;

    private const int NameLengthMax = 120;

    /// <summary>Returns the report with the paths of the pages. A folder that cannot be written costs only the pages.</summary>
    public static SuiteReport Write(SuiteReport report, string folder, TextWriter output)
    {
        TestFinding[] findings = [.. report.Findings];
        IEnumerable<int> first = Enumerable.Range(0, findings.Length)
            .Where(index => TestOutcome.Fails(findings[index]) && findings[index].Result.Timeline.Count > 0).Take(PagesMax);
        try
        {
            foreach (int index in first)
            {
                string name = NameOf(findings[index]), path = Path.Join(folder, $"{name}.html");
                path = Array.Exists(findings, other => other.Page == path) ? Path.Join(folder, $"{name}-{index + 1}.html") : path;
                Directory.CreateDirectory(folder);
                File.WriteAllText(path, RunPage.Write(TestRecording.Of(findings[index])));
                findings[index] = findings[index] with { Page = path };
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            output.WriteLine($"--artifacts: no page was written: {TestText.Line(exception.Message)}");
        }

        return report with { Findings = findings };
    }

    private static string NameOf(TestFinding finding)
    {
        IEnumerable<char> name = TestOutcome.TestOf(finding).TakeLast(NameLengthMax)
            .Select(static letter => char.IsAsciiLetterOrDigit(letter) || letter == '.' ? letter : '_');
        return FormattableString.Invariant($"test-{string.Concat(name)}-{finding.Run.Seed}");
    }
}
