namespace SimGraph.Simulation.Kernel;

/// <summary>One operation of a <see cref="HistoryConflict"/>.</summary>
/// <param name="Client">The name of its client, such as <c>client 2</c>. The operations of one client share a lane.</param>
/// <param name="Text">The request with its result, such as <c>read → 4</c>.</param>
/// <param name="Begin">The virtual time of the call.</param>
/// <param name="End">The virtual time of the answer; null if the outcome is unknown, so that it may take effect at any later time.</param>
internal sealed record ConflictingOperation(string Client, string Text, TimeSpan Begin, TimeSpan? End)
{
    /// <summary>The number of the event of the call, or of the event nearest to it; 0 if that is unknown.</summary>
    public long BeginEvent { get; init; }

    /// <summary>The number of the event of the answer, or of the event nearest to it; 0 if that is unknown or there is no answer.</summary>
    public long EndEvent { get; init; }

    /// <summary>Whether this is the operation whose answer no order of the others explains.</summary>
    public bool IsImpossible { get; init; }
}
