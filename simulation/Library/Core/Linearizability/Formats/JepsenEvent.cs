namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>One line of a Jepsen history.</summary>
/// <param name="Line">The line number, from 1.</param>
/// <param name="Client">The Jepsen process.</param>
/// <param name="Type">:invoke, :ok, :fail or :info.</param>
/// <param name="Function">The function keyword, including its colon.</param>
/// <param name="Key">The :key entry; null if there is none.</param>
/// <param name="Value">The argument or result of the call.</param>
/// <param name="IsMap">False for a log line, whose value may be an error name.</param>
internal sealed record JepsenEvent(int Line, int Client, string Type, string Function, object? Key, object? Value, bool IsMap)
{
    public bool IsInvocation => Type == ":invoke";

    public HistoryFormatException Wrong(string problem) => new(Line, problem);
}
