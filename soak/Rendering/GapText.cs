using SimGraph.Hosting.Model.Coverage;

namespace SimGraph.Soak.Rendering;

/// <summary>Says what whole runs have not checked. Each method takes their counters, which contain the <see cref="RunGaps"/>.</summary>
internal static class GapText
{
    private const int LinesMax = 20;

    /// <summary>The lines of a terminal or a page.</summary>
    public static string[] Lines(IReadOnlyDictionary<string, long> counters)
    {
        string[] lines = [.. RunGaps.Sentences(counters).Select(static sentence => $"Not checked: {sentence}")];
        if (lines.Length <= LinesMax)
        {
            return lines;
        }

        return [.. lines[..LinesMax], $"Not checked: {Quantity.Count(lines.Length - LinesMax, "more gap")}, which --junit lists."];
    }

    public static void Write(IReadOnlyDictionary<string, long> counters, Terminal terminal)
    {
        if (Lines(counters) is [_, ..] lines)
        {
            terminal.Out.WriteLine();
            Array.ForEach(lines, terminal.Out.WriteLine);
        }
    }
}
