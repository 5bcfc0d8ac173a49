using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Requests;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.TextFiles;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>The findings that a team has accepted. docs/formats.md describes the file.</summary>
internal sealed partial class Baseline
{
    private const string Header = "# SimGraph baseline 1";
    private const int UnusedMax = 10;

    private readonly SortedDictionary<string, BaselineLine> _lines = new(StringComparer.Ordinal);
    private Encoding _encoding = Encoding.UTF8;
    private bool _hasMark;
    private string _lineBreak = "\n";
    private string? _placeOfUnreadComment;

    // The header as it was written, with the comments above it.
    private string? _head;
    private string _lastComments = string.Empty;
    private string _path = string.Empty;

    public bool IsEmpty => _lines.Count == 0;

    /// <summary>What it accepts, whatever the order, the comment lines and the line ends of its file.</summary>
    public IEnumerable<string> Entries => _lines.Keys;

    /// <summary>The tables that the sweep of requests must not compare.</summary>
    public IReadOnlyList<string> Tables => [.. _lines.Values.Select(static line => line.Table).OfType<string>()];

    [GeneratedRegex(@"^\s*#\s*SimGraph\s+baseline\s+(?<version>\d+)\s*$", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex HeaderLine { get; }

    /// <exception cref="UsageException">The file cannot be read, or is malformed.</exception>
    public static Baseline Read(string path)
    {
        try
        {
            byte[] content = File.ReadAllBytes(path);
            (string text, Encoding encoding) = TextFile.Decode(content, path);
            Baseline baseline = Parse(text, path);
            (baseline._encoding, baseline._hasMark) = (encoding, content.AsSpan().StartsWith(encoding.Preamble));
            return baseline;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"{path} cannot be read: {exception.Message}");
        }
    }

    /// <exception cref="UsageException">The text is malformed.</exception>
    public static Baseline Parse(string text, string path)
    {
        var baseline = new Baseline { _path = path };
        var comments = new StringBuilder();
        foreach ((int index, string line) in TextFile.Split(text).Index())
        {
            baseline.Take(line, $"{path}:{index + 1}", comments);
        }

        baseline._lastComments = comments.ToString();
        baseline._lineBreak = TextFile.LineBreak().Match(text).Groups[1] is { Success: true } first ? first.Value : "\n";
        return baseline;
    }

    /// <summary>A finding needs its own line, or each of its routes needs lines for all of its rules or for all of its doubts.</summary>
    public bool Accepts(Finding finding)
    {
        if (_lines.Values.Any(line => Lists(line, finding)))
        {
            return true;
        }

        return finding.Routes is not [] && finding.Routes.All(route => AcceptsRules(route) || AcceptsDoubts(route));

        bool AcceptsRules(string route) => RulesOf(finding).All(rule => _lines.Values.Any(line => line.Covers(rule, route)));

        bool AcceptsDoubts(string route) =>
            finding.Doubts is not [] && finding.Doubts.All(doubt => _lines.Values.Any(line => line.Dispels(doubt, route)));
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
        where !findings.Any(finding => Concerns(line, finding))
        select line;

    /// <summary>Lines that people write come first, because they may be misspelled.</summary>
    public List<string> DescribeUnused(IEnumerable<BaselineLine> unused)
    {
        BaselineLine[] all = [.. unused.OrderBy(static line => line.Suite is not null)];
        List<string> sentences = [.. all.Take(UnusedMax).Select(Describe)];
        if (all.Length > UnusedMax)
        {
            sentences.Add($"and {all.Length - UnusedMax} more");
        }

        return sentences;

        string Describe(BaselineLine line) => SafeText.Printable(
            $"{_path}: this line matched nothing: {line.Text}{LookAlikes.HintFor(line.WithoutComment)}");
    }

    public string ToText() =>
        $"{_head ?? Header}\n{string.Concat(_lines.Values.Select(static line => $"{line.Comments}{line.Text}\n"))}{_lastComments}";

    /// <exception cref="UsageException">An update would lose the bytes of a comment in another encoding.</exception>
    public Baseline RequireAllText() => _placeOfUnreadComment is { } place ? throw TextFile.NotText(place) : this;

    /// <summary>Replaces the file atomically, in its encoding and with the line break of its first line.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public void Write(string path)
    {
        RequireAllText();
        try
        {
            byte[] content = _encoding.GetBytes(ToText().Replace("\n", _lineBreak, StringComparison.Ordinal));
            WholeFile.Write(OutputFile.TargetOf(path), _hasMark ? [.. _encoding.Preamble, .. content] : content);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"{path} cannot be written: {exception.Message}");
        }
    }

    private static IEnumerable<string> RulesOf(Finding finding) => finding.OtherRules.Prepend(finding.Rule);

    private static bool Lists(BaselineLine line, Finding finding) =>
        line.Lists(finding) || (finding.Displaced is { } displaced && line.Lists(displaced));

    private static bool Concerns(BaselineLine line, Finding finding) => Lists(line, finding) || finding.Routes.Any(route =>
        RulesOf(finding).Any(rule => line.Covers(rule, route)) || finding.Doubts.Any(doubt => line.Dispels(doubt, route)));

    /// <summary>Takes the next line of the file. Comments are collected until the header or the entry that follows them.</summary>
    private void Take(string text, string place, StringBuilder comments)
    {
        _placeOfUnreadComment ??= TextFile.IsText(text) ? null : place;
        Match header = HeaderLine.Match(text);
        bool isHeader = header.Success && _head is null && IsEmpty;
        if (isHeader && header.Groups["version"].Value is not "1" and var version)
        {
            throw new UsageException($"{place}: this baseline has version {version}, but this SimGraph reads only '{Header}'");
        }

        if (isHeader)
        {
            _head = comments + text;
            comments.Clear();
        }
        else if (text.TrimStart().StartsWith('#'))
        {
            comments.Append(text).Append('\n');
        }
        else if (!string.IsNullOrWhiteSpace(text))
        {
            BaselineLine entry = ParseLine(text, place);
            string? ofDuplicate = _lines.GetValueOrDefault(entry.Text)?.Comments;
            _lines[entry.Text] = entry with { Comments = ofDuplicate + comments };
            comments.Clear();
        }
    }

    private static BaselineLine ParseLine(string text, string place)
    {
        BaselineLine? line = BaselineLine.Parse(text);
        if (!TextFile.IsText(line?.WithoutComment ?? text))
        {
            throw TextFile.NotText(place);
        }

        if (line is null)
        {
            throw new UsageException(
                $"{place}: expected an assembly, a test, a rank (error, warning or always-fails) and a signature; "
                + $"or 'table NAME', 'route METHOD /PATH', 'rule NAME [METHOD /PATH]' or 'doubt NAME [METHOD /PATH]'"
                + LookAlikes.HintFor(text));
        }

        CheckName("rule", line.Rule, RequestRules.All.Select(static rule => rule.Name), place);
        CheckName("doubt", line.Doubt, RequestRules.Doubts.Select(static doubt => doubt.Name), place);
        return line;
    }

    private static void CheckName(string kind, string? name, IEnumerable<string> known, string place)
    {
        if (name is not null && !known.Contains(name))
        {
            throw new UsageException(
                $"{place}: there is no {kind} '{SafeText.Printable(name)}'{LookAlikes.HintFor(name)}; "
                + $"there are: {string.Join(", ", known.Order(StringComparer.Ordinal))}");
        }
    }
}
