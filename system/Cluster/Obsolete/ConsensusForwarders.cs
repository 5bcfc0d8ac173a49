namespace SimGraph.Cluster.Consensus;

/// <summary>Signatures without an incarnation, for the uses to which an optional parameter does not apply.</summary>
public static class ConsensusForwarders
{
    [Obsolete("Deconstruct the incarnation too.")]
    public static void Deconstruct(this Member member, out NodeId Id, out string Address, out byte Priority) =>
        (Id, Address, Priority, _) = member;

    [Obsolete("Replace the method group with a lambda.")]
    public static void Step(this ConsensusCore core, ConsensusMessage message) => core.Step(message, incarnation: 0);
}
