namespace SimGraph.Cluster.Consensus;

/// <summary>A read may be answered once the state machine has applied <paramref name="Index"/>.</summary>
/// <param name="Context">The value that the reader passed to <see cref="ConsensusCore.TryRequestRead"/>.</param>
/// <param name="Index">At least the index of every entry that was committed when the read was requested.</param>
public readonly record struct ReadConfirmation(ulong Context, ulong Index);
