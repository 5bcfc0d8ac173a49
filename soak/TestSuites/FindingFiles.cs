using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Rendering;

namespace SimGraph.Soak.TestSuites;

/// <summary>Names and saves the recordings of one command. A printed path always stands for the same cause.</summary>
internal sealed class FindingFiles(string folder)
{
    private const int NameLengthMax = 120;

    private readonly Dictionary<string, (string Assembly, string Signature)?> _causes = [];

    /// <summary>Returns a path without an extension, which the report may take for the same cause.</summary>
    public string Reserve(TestFinding finding)
    {
        string first = Path.Join(folder, NameOf(finding));
        (string, string) cause = (finding.Assembly, finding.Result.Signature);
        string path = first;
        for (int number = 2; !_causes.TryAdd(path, cause) && _causes[path] != cause; number++)
        {
            path = $"{first}-{number}";
        }

        return path;
    }

    /// <summary>Returns a path that no later finding gets.</summary>
    public string Take(TestFinding finding)
    {
        string path = Reserve(finding);
        _causes[path] = null;
        return path;
    }

    /// <summary>Returns the report with the paths of its recordings. A folder that cannot be written costs only the files.</summary>
    public SuiteReport SaveRecordings(SuiteReport report, TextWriter output)
    {
        TestFinding[] findings = [.. report.Findings];
        string? problem = null;
        foreach ((int index, TestFinding finding) in report.Findings.Index().Where(static one => !one.Item.IsAccepted))
        {
            try
            {
                findings[index] = WithRecording(finding, Take(finding));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException or ArtifactException)
            {
                problem ??= e.Message;
            }
        }

        if (problem is not null)
        {
            output.WriteLine($"--artifacts: recordings are missing: {TestText.Line(problem)}");
        }

        return report with { Findings = findings };
    }

    /// <summary>The file name of a failure, without an extension.</summary>
    public static string NameOf(TestFinding finding)
    {
        if (finding.IsOfRequest)
        {
            string cause = finding.Request?.Verdict.Name ?? (finding.Result.IsDeadlock ? "deadlock" : "race");
            string route = finding.Run.Confirmation!.Trial.IsBackground ? "background" : $"{finding.Run.Target!.Route}";
            string words = string.Concat($"{route} {cause}".TakeLast(NameLengthMax)
                .Select(static one => char.IsAsciiLetterOrDigit(one) ? char.ToLowerInvariant(one) : ' '));
            return string.Join('-', words.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        }

        return FormattableString.Invariant($"{NameOf(finding.Test)}-{finding.Run.Seed}");
    }

    public static string NameOf(string test)
    {
        IEnumerable<char> name = test.TakeLast(NameLengthMax)
            .Select(static one => char.IsAsciiLetterOrDigit(one) || one == '.' ? one : '_');
        return $"test-{string.Concat(name)}";
    }

    private static TestFinding WithRecording(TestFinding finding, string path)
    {
        if (finding.Artifact?.SaveAs(path + RunArtifact.Extension) is not { } saved)
        {
            return finding;
        }

        return finding with { Recording = saved, Command = finding.Run.HasNoCommand ? ReproduceCommand.For(saved) : finding.Command };
    }
}
