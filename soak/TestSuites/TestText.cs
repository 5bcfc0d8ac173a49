using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.TestSuites;

/// <summary>Makes text from tests safe to print.</summary>
internal static class TestText
{
    /// <summary>Replaces control characters, line breaks, and the characters that reverse the direction of text.</summary>
    public static string Line(string text) => string.Concat(text.Select(static letter => letter switch
    {
        '\t' => letter,
        (>= '\u2028' and <= '\u202E') or (>= '\u2066' and <= '\u2069') => '\uFFFD',
        _ => char.IsControl(letter) ? '\uFFFD' : letter,
    }));

    /// <summary>The first lines of a text that are not empty, without secrets, each cut at a length that a terminal can show.</summary>
    public static IEnumerable<string> Lines(string text, int linesMax)
    {
        const int LengthMax = 600;
        string[] lines = [.. Secrets.Hide(text).ReplaceLineEndings("\n").Split('\n').Where(static line => line.Trim().Length > 0)];
        IEnumerable<string> shown = lines.Take(linesMax)
            .Select(static line => Line(line.Length > LengthMax ? $"{line[..LengthMax]}..." : line));
        return lines.Length > linesMax && linesMax > 1 ? shown.Append("...") : shown;
    }
}
