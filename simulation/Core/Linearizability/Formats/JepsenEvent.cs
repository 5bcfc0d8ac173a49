namespace SimGraph.Simulation.Linearizability.Formats;

/// <summary>One line of a history of Jepsen.</summary>
/// <param name="Line">Its number, from 1.</param>
/// <param name="Client">The process.</param>
/// <param name="Type">:invoke, :ok, :fail or :info.</param>
/// <param name="Function">What was called, with its colon.</param>
/// <param name="Key">The member :key; null if there is none.</param>
/// <param name="Value">What the call was given or returned.</param>
/// <param name="IsMap">False for a line of a log, whose value may be the name of an error.</param>
internal sealed record JepsenEvent(int Line, int Client, string Type, string Function, object? Key, object? Value, bool IsMap)
{
    public bool IsInvocation => Type == ":invoke";

    public HistoryFormatException Wrong(string problem) => new(Line, problem);
}
