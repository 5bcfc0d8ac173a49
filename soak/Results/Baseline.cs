using System.Text;
using SimGraph.Hosting.Model.Judging.Rules;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>The findings that a team has accepted. docs/formats.md describes the file.</summary>
internal sealed class Baseline
{
    private const string Header = "# SimGraph baseline 1";
    private const int UnusedMax = 10;

    private readonly SortedDictionary<string, BaselineLine> _lines = new(StringComparer.Ordinal);
    private string _lastComments = string.Empty;
    private string _path = string.Empty;

    public bool IsEmpty => _lines.Count == 0;

    /// <summary>The tables that the sweep of requests must not compare.</summary>
    public IReadOnlyList<string> Tables => [.. _lines.Values.Select(static line => line.Table).OfType<string>()];

    /// <exception cref="UsageException">The text is malformed.</exception>
    public static Baseline Parse(string text, string path)
    {
        string[] lines = text.ReplaceLineEndings("\n").Split('\n');
        if (!string.IsNullOrWhiteSpace(text) && lines[0].TrimEnd() != Header)
        {
            throw new UsageException($"{path}:1: a baseline begins with the line '{Header}'");
        }

        var baseline = new Baseline { _path = path };
        var comments = new StringBuilder();
        foreach ((int index, string line) in lines.Index().Skip(1).Where(static one => !string.IsNullOrWhiteSpace(one.Item)))
        {
            if (line.TrimStart().StartsWith('#'))
            {
                comments.Append(line).Append('\n');
                continue;
            }

            BaselineLine entry = ParseLine(line, $"{path}:{index + 1}");
            string? ofDuplicate = baseline._lines.GetValueOrDefault(entry.Text)?.Comments;
            baseline._lines[entry.Text] = entry with { Comments = ofDuplicate + comments };
            comments.Clear();
        }

        baseline._lastComments = comments.ToString();
        return baseline;
    }

    /// <summary>A finding needs its own line, or lines that cover all of its routes and rules.</summary>
    public bool Accepts(Finding finding)
    {
        bool IsCovered((string Rule, string Route) breach) => _lines.Values.Any(line => line.Covers(breach.Rule, breach.Route));
        return _lines.Values.Any(line => line.Lists(finding)) || (finding.Routes is not [] && BreachesOf(finding).All(IsCovered));
    }

    /// <summary>Returns the number of new entries. None is removed, because a short exploration can miss a rare failure.</summary>
    public int Add(IEnumerable<Finding> findings)
    {
        int before = _lines.Count;
        foreach (Finding finding in findings.OrderBy(static finding => finding.Rank))
        {
            if (!Accepts(finding) && BaselineLine.Of(finding) is { } line)
            {
                _lines.TryAdd(line.Text, line);
            }
        }

        return _lines.Count - before;
    }

    /// <summary>The lines that match none of these findings and tables.</summary>
    public IEnumerable<BaselineLine> Unused(IReadOnlyList<Finding> findings, IEnumerable<string> usedTables) =>
        from line in _lines.Values
        where !usedTables.Contains(line.Table)
        where !findings.Any(finding => line.Lists(finding) || BreachesOf(finding).Any(one => line.Covers(one.Rule, one.Route)))
        select line;

    /// <summary>Lines that people write come first, because they may be misspelled.</summary>
    public List<string> DescribeUnused(IEnumerable<BaselineLine> unused)
    {
        BaselineLine[] all = [.. unused.OrderBy(static line => line.Suite is not null)];
        List<string> sentences =
            [.. all.Take(UnusedMax).Select(line => SafeText.Printable($"{_path}: this line matched nothing: {line.Text}"))];
        if (all.Length > UnusedMax)
        {
            sentences.Add($"and {all.Length - UnusedMax} more");
        }

        return sentences;
    }

    public string ToText() =>
        $"{Header}\n{string.Concat(_lines.Values.Select(static line => $"{line.Comments}{line.Text}\n"))}{_lastComments}";

    /// <summary>Replaces the file atomically.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public void Write(string path)
    {
        try
        {
            WholeFile.Write(OutputFile.TargetOf(path), ToText());
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"{path} cannot be written: {exception.Message}");
        }
    }

    private static IEnumerable<(string Rule, string Route)> BreachesOf(Finding finding) =>
        from rule in finding.OtherRules.Prepend(finding.Rule)
        from route in finding.Routes
        select (rule, route);

    private static BaselineLine ParseLine(string text, string place)
    {
        BaselineLine line = BaselineLine.Parse(text) ?? throw new UsageException(
            $"{place}: expected an assembly, a test, a rank (error, warning or always-fails) and a signature, separated by tabs; "
            + "or 'table NAME', 'route METHOD /PATH', 'rule NAME' or 'rule NAME METHOD /PATH'");
        string[] rules = [.. RequestRules.All.Select(static rule => rule.Name).Order(StringComparer.Ordinal)];
        if (line.Rule is { } name && !rules.Contains(name))
        {
            throw new UsageException($"{place}: there is no rule '{SafeText.Printable(name)}'; there are: {string.Join(", ", rules)}");
        }

        return line;
    }
}
