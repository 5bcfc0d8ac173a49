namespace SimGraph.Simulation.Trace.Messages;

/// <summary>A message within the bytes of one direction of a connection. See <see cref="TraceMessage"/> for its other properties.</summary>
/// <param name="IsFromClient">Whether the end that connected has sent it.</param>
/// <param name="End">The offset after its last byte.</param>
/// <param name="Text">One short line without secrets.</param>
internal sealed record ProtocolMessage(bool IsFromClient, int End, string Text)
{
    public bool IsAnswer { get; init; }

    /// <summary>For an answer, the position of its request in the same list; otherwise, or if that is unknown, -1.</summary>
    public int Request { get; init; } = -1;

    public IReadOnlyList<string> Correlations { get; init; } = [];

    public bool IsError { get; init; }

    public bool IsRoutine { get; init; }

    /// <summary>Whether this request gets no answer, although those of its protocol usually do.</summary>
    public bool IsOneWay { get; init; }

    /// <summary>Whether its end has not been sent.</summary>
    public bool IsCut { get; init; }

    /// <summary>The name of the command, in a protocol that has commands.</summary>
    public string Command { get; init; } = string.Empty;

    /// <summary>The collection that the command addresses, in a protocol that has collections.</summary>
    public string Collection { get; init; } = string.Empty;

    /// <summary>Whether a database answers that a statement has neither returned nor changed a row.</summary>
    public bool HasNoRows { get; init; }

    /// <summary>Whether the result of a query is a single value that is false, zero or null.</summary>
    public bool AnswersNo { get; init; }

    /// <summary>How many parameters of a statement of SQL are null.</summary>
    public int NullParameters { get; init; }

    /// <summary>The SQLSTATE of a database's error.</summary>
    public string? SqlState { get; init; }

    public string Detail { get; init; } = string.Empty;
}
