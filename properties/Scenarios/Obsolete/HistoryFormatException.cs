namespace SimGraph.Properties.Linearizability.Formats;

[Obsolete(HistoryModels.Advice)]
public sealed class HistoryFormatException(int line, string problem) : Exception($"line {line}: {problem}")
{
    public int Line { get; } = line;

    public string Problem { get; } = problem;
}
