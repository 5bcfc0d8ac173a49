// An entry of the console logger appears when the logger's thread prints it, so an entry that is still queued at a crash is missing.

using System.Text.Json;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Reports.Stories;

/// <summary>
/// An entry of a program's log: a message, and perhaps an exception. Loggers write the exception on the following lines, on the same
/// line, or into a property of a JSON object.
/// </summary>
internal sealed partial class PrintedEntry
{
    private const int PartLengthMax = 150;
    private const int LinesMax = 200;
    private const string StackNote = "stack: ";

    private static readonly string[] LevelProperties = ["LogLevel", "Level", "@l", "log.level", "severity"];
    private static readonly string[] MessageProperties = ["Message", "RenderedMessage", "@m", "msg", "MessageTemplate", "@mt"];
    private static readonly string[] ExceptionProperties = ["Exception", "@x", "error", "err"];

    // The message, and then the exceptions from the outermost to the innermost.
    private readonly List<string> _parts = [string.Empty];
    private string? _place;
    private int _lines;

    private PrintedEntry(TraceRecord source)
    {
        Source = source;
        string text = source.Text ?? string.Empty;
        Add(FromJson(text) ?? Preamble().Replace(text, "${bracket}"));
    }

    public TraceRecord Source { get; }

    /// <summary>The first line of the outermost exception; null if there is none.</summary>
    public string? Exception => _parts.ElementAtOrDefault(1);

    public string Message => _parts[0];

    /// <summary>Joins the lines of output that belong together. Other events are ignored.</summary>
    public static List<PrintedEntry> Read(IEnumerable<TraceRecord> events)
    {
        List<PrintedEntry> entries = [];
        foreach (TraceRecord happened in events.Where(static happened => happened.Kind is TraceKind.Output or TraceKind.Note))
        {
            string text = happened.Text ?? string.Empty;
            PrintedEntry? open = entries is [.., var last] && (last.Source.Machine, last.Source.At) == (happened.Machine, happened.At)
                ? last : null;
            if (happened.Kind == TraceKind.Note)
            {
                open?._place ??= text.StartsWith(StackNote, StringComparison.Ordinal) ? PlaceIn(text) : null;
            }
            else if (open?.ContinuesWith(text) == true)
            {
                open.Add(text);
            }
            else
            {
                entries.Add(new PrintedEntry(happened));
            }
        }

        return entries.FindAll(static entry => entry._parts is not [""]);
    }

    /// <summary>Returns one line with the message, the outermost and the innermost exception, and the first source line.</summary>
    public override string ToString()
    {
        if (Exception is null)
        {
            return Message;
        }

        string message = Message.Length == 0 ? string.Empty : $"{Brief(Message).TrimEnd(':', '.', '|')}: ";
        string inner = _parts.Count > 2 ? $" ---> {Brief(_parts[^1])}" : string.Empty;
        string place = (_place ?? PlaceIn(Source.Stack ?? string.Empty)) is { } line ? $" ({line})" : string.Empty;
        return $"{message}{Brief(Exception)}{inner}{place}";
    }

    // Secrets are hidden first, because a part of one would not be recognized.
    private static string Brief(string part) => StoryText.Printable(part, PartLengthMax);

    private static string? PlaceIn(string frames) =>
        Place().Match(frames) is { Success: true } match ? $"{match.Groups["file"]}:{match.Groups["line"]}" : null;

    private static string? FromJson(string text)
    {
        if (text is not ['{', .., '}'])
        {
            return null;
        }

        try
        {
            using var json = JsonDocument.Parse(text);
            return Find(ExceptionProperties) is { } exception ? $"{Find(LevelProperties)} {Find(MessageProperties)}\n{exception}" : null;

            string? Find(string[] names) => names
                .SelectMany(name => json.RootElement.EnumerateObject()
                    .Where(one => name.Equals(one.Name, StringComparison.OrdinalIgnoreCase)))
                .Select(static property => property.Value.ToString()).FirstOrDefault(static value => value.Length > 0);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private bool ContinuesWith(string line) => Continuation().IsMatch(line)
        || (Exception is null && ExceptionStart().Match(line) is { Success: true, Index: 0 });

    private void Add(string text)
    {
        _place ??= PlaceIn(text);
        foreach (string line in text.Split('\n').TakeWhile(_ => ++_lines <= LinesMax))
        {
            string[] pieces = ExceptionStart().Split(Noise().Replace(line, string.Empty));
            _parts[^1] = $"{_parts[^1]} {pieces[0].Trim()}".Trim();
            _parts.AddRange(pieces.Skip(1).Select(static piece => piece.Trim()));
        }
    }

    // A story has its own times, and the numbers of a time stamp would match those of the violation.
    [GeneratedRegex(
        @"^(Unhandled exception\. |(?<bracket>\[)[0-9:.]{8,} "
            + @"|.{0,20}?[0-9]{2}:[0-9]{2}:[0-9]{2}[0-9.,Z\]]*( UTC| ?[+-][0-9:]{5})?( \[[0-9]+\])?[ |])")]
    private static partial Regex Preamble();

    [GeneratedRegex(@"^(\s|$|--- |Caused by: |Traceback \()")]
    private static partial Regex Continuation();

    // The position before the type of an exception, which may be followed by an error code.
    [GeneratedRegex(@"(?<![\w.+`])(?=[\w.+`]+(?:Exception|(?<=[a-z])Error)(?:`[0-9]\S*)?(?: \([^()]*\))?: )")]
    private static partial Regex ExceptionStart();

    [GeneratedRegex(
        @"(\s{3}|\t)at \S+\(.*|--- End of .*? ---|--->( \(Inner Exception #[0-9]+\))?|<---|^Caused by: |^Traceback \(.*|^  File "".*")]
    private static partial Regex Noise();

    [GeneratedRegex(@"(?<![\w.-])(?<file>[\w.-]+\.(?:cs|fs|vb|razor|cshtml)):(?:line )?(?<line>[0-9]+)")]
    private static partial Regex Place();
}
