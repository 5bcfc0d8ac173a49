using System.Text;
using SimGraph.Hosting.Model.Coverage;

namespace SimGraph.Hosting.Model.Syntax;

/// <summary>
/// Reads the files of one system, and collects notes. Aliases, variables and included files can multiply a small input, so all of them
/// are charged to one budget.
/// </summary>
internal sealed class ComposeInput
{
    public const int DepthMax = 50;

    /// <summary>The cost of a value, in addition to its characters.</summary>
    public const int ValueCost = 32;

    private const int FileBytesMax = 1 << 20;
    private const int FileCost = 4096;
    private const int CostMax = 16 << 20;

    private readonly List<string> _notes = [];
    private readonly OrderedDictionary<string, SourceLine> _unset = new(StringComparer.Ordinal);
    private long _cost;

    public IReadOnlyList<string> Notes => _unset.Count == 0 ? [.. _notes.Distinct()]
        : [$"{_unset.GetAt(0).Value}: variables that are not set count as empty: {string.Join(", ", _unset.Keys)}", .. _notes.Distinct()];

    /// <summary>What could not be read from an AppHost.</summary>
    public List<CoverageGap> Gaps { get; } = [];

    public void NoteUnset(string variable, SourceLine line) => _unset.TryAdd(variable, line);

    public void Note(SourceLine line, string message) => _notes.Add($"{line}: {message}");

    public void Charge(long cost, SourceLine line)
    {
        if ((_cost += cost) > CostMax)
        {
            throw line.Error($"with aliases, variables and other files expanded, the input is larger than {CostMax >> 20} MiB");
        }
    }

    /// <summary>Returns the text of a file, with line feeds as line ends.</summary>
    /// <param name="path">The full path.</param>
    /// <param name="reference">The place that names the file, if any.</param>
    public string Read(string path, SourceLine? reference)
    {
        string name = SourceLine.Shorten(path);
        var bytes = new MemoryStream();
        try
        {
            using FileStream file = File.OpenRead(path);
            byte[] buffer = new byte[16384];
            for (int count; bytes.Length <= FileBytesMax && (count = file.Read(buffer)) > 0;)
            {
                bytes.Write(buffer, 0, count);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw Error(Directory.Exists(path) ? $"{name} is a folder, not a file"
                : e is FileNotFoundException or DirectoryNotFoundException ? $"there is no file {name}"
                : $"{name} cannot be read: {e.Message}");
        }

        if (bytes.Length > FileBytesMax)
        {
            throw Error($"{name} is larger than {FileBytesMax >> 20} MiB");
        }

        var start = new SourceLine(path, string.Empty);
        Charge(bytes.Length + FileCost, reference ?? start);
        bytes.Position = 0;
        using var reader = new StreamReader(bytes, Encoding.UTF8, detectEncodingFromByteOrderMarks: true);
        string text = reader.ReadToEnd().Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');

        // A comment in a legacy encoding does no harm, but a value would be misread.
        string[] lines = text.Split('\n');
        int bad = Array.FindIndex(lines, static line => !line.TrimStart().StartsWith('#') && line.AsSpan().ContainsAny('\uFFFD', '\0'));
        return bad < 0 ? text : throw (start with { Number = bad + 1 }).Error("this line is not text in UTF-8; save the file as UTF-8");

        FormatException Error(string message) => reference?.Error(message) ?? new FormatException(message);
    }
}
