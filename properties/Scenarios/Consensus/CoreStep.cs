using SimGraph.Cluster.Consensus;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// One step of a cluster of cores. It involves no random choice, and has no effect where it is impossible. So a correct core passes every
/// list of steps, and shrinking may edit such a list freely.
/// </summary>
/// <param name="Kind">What happens. It defines the meaning of the other values.</param>
/// <param name="Nodes">The nodes that act, or the sender of a message.</param>
/// <param name="Peers">The nodes that they act on, or the receiver.</param>
/// <param name="Number">An amount, for which 0 is the simplest value.</param>
internal readonly record struct CoreStep(CoreStepKind Kind, NodeSet Nodes = default, NodeSet Peers = default, ushort Number = 0)
{
    /// <summary>The <see cref="Turns"/> after which no message is in flight, and no node has work.</summary>
    public const byte UntilQuiet = byte.MaxValue;

    public MessageKind Message { get; init; }

    /// <summary>How often all nodes do their work after the step. Between two turns, the messages in flight arrive.</summary>
    public byte Turns { get; init; }

    public bool IsRecovery => Kind is CoreStepKind.Recover or CoreStepKind.RecoverQuorum or CoreStepKind.RecoverPartly;

    public override string ToString() => CoreStepText.Write(this);
}
