using System.Text;
using SimGraph.Hosting.Driver.Suites;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.Results;

/// <summary>The findings that a team has accepted. docs/formats.md describes the file.</summary>
internal sealed class Baseline
{
    private const string Header = "# SimGraph baseline 1";
    private const string TablePrefix = "table ";
    private const string RoutePrefix = "route ";

    private static readonly Dictionary<FindingRank, string> Ranks = new()
    {
        [FindingRank.Error] = "error",
        [FindingRank.Warning] = "warning",
        [FindingRank.AlwaysFails] = "always-fails",
    };

    // Each entry has the comment lines above it, which move with it.
    private readonly SortedDictionary<string, string> _entries = new(StringComparer.Ordinal);
    private string _lastComments = string.Empty;

    public bool IsEmpty => _entries.Count == 0;

    /// <summary>The tables that the sweep of requests must not compare.</summary>
    public IReadOnlyList<string> Tables =>
        [.. _entries.Keys.Where(static line => IsShort(line, TablePrefix)).Select(static line => line[TablePrefix.Length..].Trim())];

    /// <exception cref="UsageException">The text is malformed.</exception>
    public static Baseline Parse(string text, string path)
    {
        string[] lines = text.ReplaceLineEndings("\n").Split('\n');
        if (!string.IsNullOrWhiteSpace(text) && lines[0].TrimEnd() != Header)
        {
            throw new UsageException($"{path}:1: a baseline begins with the line '{Header}'");
        }

        var baseline = new Baseline();
        var comments = new StringBuilder();
        foreach ((int index, string line) in lines.Index().Skip(1).Where(static one => !string.IsNullOrWhiteSpace(one.Item)))
        {
            if (line.StartsWith('#'))
            {
                comments.Append(line).Append('\n');
                continue;
            }

            string[] fields = line.Split('\t', StringSplitOptions.TrimEntries);
            string entry = string.Join('\t', fields);
            bool isFinding = fields is [not "", not "", { } rank, not ""] && Ranks.ContainsValue(rank);
            if (!isFinding && !IsShort(entry, TablePrefix) && !IsShort(entry, RoutePrefix))
            {
                throw new UsageException(
                    $"{path}:{index + 1}: expected an assembly, a test, a rank (error, warning or always-fails) and a signature, "
                    + "separated by tabs; or 'table NAME'; or 'route METHOD /PATH'");
            }

            baseline._entries[entry] = baseline._entries.GetValueOrDefault(entry) + comments;
            comments.Clear();
        }

        baseline._lastComments = comments.ToString();
        return baseline;
    }

    /// <summary>An accepted error also covers the same failure as a warning. An accepted warning does not cover the error.</summary>
    public bool Accepts(Entry finding) => Ranks.ContainsKey(finding.Rank)
        && (_entries.ContainsKey(LineOf(finding))
            || (finding.Routes is not [] && finding.Routes.All(route => _entries.ContainsKey(RoutePrefix + Field(route))))
            || (finding.Rank == FindingRank.Warning && Accepts(finding with { Rank = FindingRank.Error })));

    /// <summary>Returns the number of new entries. None is removed, because a short exploration can miss a rare failure.</summary>
    public int Add(IEnumerable<Entry> findings) => findings.OrderBy(static finding => finding.Rank)
        .Count(finding => Ranks.ContainsKey(finding.Rank) && !Accepts(finding) && _entries.TryAdd(LineOf(finding), string.Empty));

    public string ToText() => $"{Header}\n{string.Concat(_entries.Select(static entry => $"{entry.Value}{entry.Key}\n"))}{_lastComments}";

    /// <summary>Replaces the file atomically.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public void Write(string path)
    {
        try
        {
            string temporary = $"{path}.{Environment.ProcessId}.tmp";
            File.WriteAllText(temporary, ToText());
            File.Move(temporary, path, overwrite: true);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new UsageException($"{path} cannot be written: {exception.Message}");
        }
    }

    private static bool IsShort(string line, string prefix) =>
        line.StartsWith(prefix, StringComparison.Ordinal) && !line.Contains('\t', StringComparison.Ordinal);

    private static string LineOf(Entry finding) => string.Join(
        '\t', Field(finding.Suite), Field(finding.Subject), Ranks[finding.Rank], Field(finding.Signature));

    private static string Field(string text) => SafeText.Printable(text).Replace('\n', ' ').Replace('\t', ' ').Trim();

    /// <summary>Identifies a finding of a test or of a scenario.</summary>
    internal sealed record Entry(string Suite, string Subject, FindingRank Rank, string Signature)
    {
        /// <summary>The routes that have shown it. If the baseline accepts them all, it accepts the finding.</summary>
        public IReadOnlyList<string> Routes { get; init; } = [];

        /// <summary>A data race names no test, because chance decides which test shows it first.</summary>
        public static Entry OfRace(string suite, string subject) => new(suite, "-", FindingRank.Warning, $"DataRace {subject}");
    }
}
