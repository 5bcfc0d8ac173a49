using SimGraph.Simulation.TextFiles;

namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>A history cannot be parsed. Line numbers start at 1.</summary>
/// <param name="line">The line number.</param>
/// <param name="problem">A description of the error.</param>
internal sealed class HistoryFormatException(int line, string problem) : Exception($"line {line}: {problem}")
{
    public int Line { get; } = line;

    public string Problem { get; } = problem;

    /// <summary>Adds what is hard to see in the line: a character that only looks right.</summary>
    public HistoryFormatException WithCauseIn(string text) => new(Line, Problem + LookAlikes.HintFor(text));
}
