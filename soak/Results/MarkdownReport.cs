using System.Text;
using SimGraph.Simulation.Reports;

namespace SimGraph.Soak.Results;

/// <summary>The summary of a CI job: the verdict, the findings at their lines, and what was not checked.</summary>
internal sealed class MarkdownReport(RepositoryPaths paths)
{
    private const string Signs = "\\`*_{}[]<>()#+!|&~$";
    private const int TextLengthMax = 2000;
    private const int NamesMax = 20;

    /// <summary>Each of the three sections gets its share of <see cref="GitHubLimits.StepSummaryBytes"/>.</summary>
    private const int SectionBytesMax = 300_000;

    public static string Escape(string text) =>
        string.Concat(text.ReplaceLineEndings(" ").Select(static letter => Signs.Contains(letter) ? $"\\{letter}" : $"{letter}"));

    /// <summary>Unlike a fence, indentation cannot be ended by the text itself.</summary>
    public static string CodeBlock(string text) => $"    {text.ReplaceLineEndings("\n    ")}";

    /// <summary>Omits the last lines of a text that has more bytes than that.</summary>
    public static string Fit(string text, int bytesMax)
    {
        const string Note = "\n\nThe rest does not fit into a summary. `--junit` lists everything.\n";
        byte[] bytes = Encoding.UTF8.GetBytes(text);
        if (bytes.Length <= bytesMax)
        {
            return text;
        }

        int end = bytes.AsSpan(0, Math.Max(0, bytesMax - Note.Length)).LastIndexOf((byte)'\n');
        return bytesMax < Note.Length ? string.Empty : Encoding.UTF8.GetString(bytes, 0, Math.Max(0, end)) + Note;
    }

    public string Write(SearchResults results)
    {
        List<string> blocks = [$"## SimGraph: {VerdictOf(results)}"];
        if (results.Shortcoming is { } reason)
        {
            blocks.Add($"**Inconclusive:** {Text(reason)}.");
        }

        blocks.AddRange(Bounded([.. results.Summary.Select(Text)]));
        blocks.AddRange(Bounded([.. results.Findings.Select(SectionOf)]));
        if (UncheckedRows(results) is [_, ..] rows)
        {
            blocks.AddRange("### Not checked, or only in part", string.Join('\n', ["| what | why |", "|---|---|", .. Bounded(rows)]));
        }

        return Fit($"{string.Join("\n\n", blocks)}\n", GitHubLimits.StepSummaryBytes);
    }

    private static string Text(string text) => Escape(FindingExcerpt.Of(text, TextLengthMax));

    private static string Count(int count, string noun) => count == 1 ? $"1 {noun}" : $"{count} {noun}s";

    private static string VerdictOf(SearchResults results)
    {
        int errors = results.Findings.Count(static finding => finding.Rank == FindingRank.Error);
        string withoutErrors = results.Shortcoming is null ? "passed" : "inconclusive";
        string counts = $"{Count(errors, "error")}, {Count(results.Findings.Count - errors, "warning")}";
        string? accepted = results.Accepted > 0 ? $", {results.Accepted} accepted" : null;
        return $"{(errors > 0 ? "failed" : withoutErrors)} ({counts}{accepted})";
    }

    // One missing server can affect hundreds of tests.
    private static string[] UncheckedRows(SearchResults results) =>
    [
        .. from row in results.Rows
           where row.SkipReason is not null
           group row.Title by row.SkipReason into same
           let rest = same.Count() > NamesMax ? $" and {same.Count() - NamesMax} more" : null
           select $"| {Text(string.Join(", ", same.Take(NamesMax)))}{rest} | {Text(same.Key)} |",
    ];

    private static IEnumerable<string> Bounded(string[] blocks)
    {
        int bytes = 0;
        foreach ((int index, string block) in blocks.Index())
        {
            bytes += Encoding.UTF8.GetByteCount(block);
            if (bytes > SectionBytesMax)
            {
                yield return $"And {blocks.Length - index} more, which `--junit` lists.";
                yield break;
            }

            yield return block;
        }
    }

    private string SectionOf(Finding finding)
    {
        List<string> blocks = [$"### {Text(finding.Heading)}"];
        if (finding.Locations.FirstOrDefault() is { } place)
        {
            blocks.Add($"At {Text(paths.Of(place.Path))}:{place.Line}");
        }

        // The report below may be folded or shortened.
        if (finding.Basis is { } basis)
        {
            blocks.Add(Text(basis.ToString()));
        }

        if (FindingExcerpt.Of(finding).Split('\n', 2) is [_, var report])
        {
            blocks.Add(finding.Rank == FindingRank.Error
                ? CodeBlock(report)
                : $"<details><summary>Report</summary>\n\n{CodeBlock(report)}\n\n</details>");
        }

        return string.Join("\n\n", blocks);
    }
}
