using System.Text;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Posix.Files;

/// <summary>
/// Joins the lines of an entry of the .NET console logger into one event, such as <c>fail: Category[0] message</c>. The frames of a logged
/// exception become the stack of that event.
/// </summary>
internal sealed class ConsoleLogEntry(Machine machine)
{
    private const string Indentation = "      ";
    private const int LengthMax = 4096;
    private const int FramesMax = 12;

    private static readonly string[] Levels = ["trce: ", "dbug: ", "info: ", "warn: ", "fail: ", "crit: "];

    private readonly StringBuilder _text = new();
    private readonly List<string> _frames = [];
    private bool _hasMessage;

    /// <summary>Removes the control sequences with which programs select colors.</summary>
    public static string WithoutColors(string line)
    {
        string[] parts = line.Split("\e[");
        return parts[0] + string.Concat(parts.Skip(1).Select(static part => part[(part.AsSpan().IndexOfAnyInRange('@', '~') + 1)..]));
    }

    /// <summary>Returns false for a line that belongs to no entry. Such a line, like a header, ends the previous entry.</summary>
    public bool TryAdd(string line)
    {
        if (_text.Length > 0 && line.StartsWith(Indentation, StringComparison.Ordinal))
        {
            AddDetail(line.Trim());
            return true;
        }

        End();
        _text.Append(HeaderIn(line));
        return _text.Length > 0;
    }

    /// <summary>Records the entry, if one has begun.</summary>
    public void End()
    {
        if (_text.Length > 0)
        {
            string text = _text.ToString(0, Math.Min(_text.Length, LengthMax));
            string? stack = _frames.Count == 0 ? null : string.Join('\n', _frames);
            machine.World.Trace.Annotate(TraceKind.Output, machine, (long)StableHash.Of(text), text, stack: stack);
            _text.Clear();
            _frames.Clear();
            _hasMessage = false;
        }
    }

    // A header is an optional timestamp, the level, the category and the id of the event in brackets.
    private static string? HeaderIn(string line)
    {
        int start = line.LastIndexOf(' ') + 1 - Levels[0].Length;
        return start >= 0 && line.EndsWith(']') && Array.Exists(Levels, level => line.AsSpan(start).StartsWith(level)) ? line[start..]
            : null;
    }

    private void AddDetail(string line)
    {
        if (_hasMessage && line is ['a', 't', ' ', ..] && line.IndexOf('(', StringComparison.Ordinal) is > 0 and int end)
        {
            if (_frames.Count < FramesMax && line.Split(") in ", 2) is [_, var place] && place.Split(":line ") is [var file, var number])
            {
                _frames.Add($"{line["at ".Length..end]} ({Path.GetFileName(file)}:{number})");
            }
        }
        else if (_text.Length < LengthMax && line is not ([] or ['=', '>', ' ', ..] or ['-', '-', '-', ' ', ..]))
        {
            // The omitted lines are scopes, and separators within a stack trace.
            _text.Append(_hasMessage ? '\n' : ' ').Append(line);
            _hasMessage = true;
        }
    }
}
