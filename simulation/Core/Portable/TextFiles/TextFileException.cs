namespace SimGraph.Simulation.TextFiles;

/// <summary>A line of a file is not text.</summary>
/// <param name="line">The line number, from 1.</param>
/// <param name="problem">The cause and the repair.</param>
internal sealed class TextFileException(int line, string problem) : UsageException($"line {line}: {problem}")
{
    public int Line { get; } = line;

    public string Problem { get; } = problem;
}
