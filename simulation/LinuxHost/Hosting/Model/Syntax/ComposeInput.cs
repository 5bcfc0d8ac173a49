// A Compose file may have 1 MiB, and all input may have 16 MiB once its aliases and variables are expanded.

using SimGraph.Rules.Coverage;
using SimGraph.Simulation.TextFiles;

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

    /// <summary>Notes a character in a value without quotes that is probably not what it looks like. Docker keeps it too.</summary>
    public void NoteLookAlikes(SourceLine line, string value)
    {
        foreach ((int index, char letter) in value.Index())
        {
            // Emoji and some scripts need the joiners.
            bool isJoiner = letter is '\u200C' or '\u200D' && index > 0 && !char.IsAscii(value[index - 1]);
            if ((LookAlikes.IsInvisible(letter) && !isJoiner) || (index == 0 && LookAlikes.IsTypographicQuote(letter)))
            {
                Note(line, $"this value has {LookAlikes.NameOf(letter)}, which stays a part of it");
                return;
            }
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
        string text = TextFile.Read(bytes.ToArray(), name);

        // Otherwise the first line of the second file would become a part of a value or a comment.
        int mark = text.IndexOf('\uFEFF', StringComparison.Ordinal);
        return mark < 0 ? text : throw (start with { Number = 1 + text.AsSpan(0, mark).Count('\n') })
            .Error("this line has a byte order mark (U+FEFF) inside it; if two files were joined here, add a line break");

        UsageException Error(string message) => reference?.Error(message) ?? new UsageException(message);
    }
}
