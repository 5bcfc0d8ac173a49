using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Soak.TestSuites;

/// <summary>Makes text from tests safe to print.</summary>
internal static class TestText
{
    /// <summary>Replaces control characters, line breaks, and the characters that reverse the direction of text.</summary>
    public static string Line(string text) => SafeText.Printable(text).Replace('\n', '\uFFFD');

    /// <summary>The first line of a message, without the colon that introduces the other lines; null if it is empty.</summary>
    public static string? Headline(string message) => Lines(message, 1).FirstOrDefault()?.TrimEnd(':');

    /// <summary>The first lines of a text that are not empty, without secrets, each cut at a length that a terminal can show.</summary>
    public static IEnumerable<string> Lines(string text, int linesMax)
    {
        const int LengthMax = 600;
        string[] lines = [.. SafeText.Of(text).Split('\n').Where(static line => line.Trim().Length > 0)];
        IEnumerable<string> shown = lines.Take(linesMax)
            .Select(static line => Line(line.Length > LengthMax ? $"{line[..LengthMax]}..." : line));
        return lines.Length > linesMax && linesMax > 1 ? shown.Append("...") : shown;
    }
}
