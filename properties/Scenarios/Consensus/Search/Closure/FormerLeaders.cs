using System.Runtime.CompilerServices;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;

namespace SimGraph.Properties.Consensus.Search.Closure;

/// <summary>
/// A node that has stepped down keeps its knowledge of its followers until its next election. Telling all those states apart would make the
/// search four times as slow, and ignoring them would hide a leader that trusts what it knew in an earlier term. So two states count as one
/// only if they would also be equal as leaders.
/// </summary>
internal sealed class FormerLeaders
{
    private readonly StateCopy _copy = new();
    private readonly Dictionary<ulong, ulong> _hashes = [];

    /// <summary>Returns <see cref="NodeHash.Of(CoreNode)"/>, extended by what an election of the node would not reset.</summary>
    public ulong HashOf(CoreNode node)
    {
        ulong withoutLeftovers = NodeHash.Of(node);
        if (node.Core!.Role == ConsensusRole.Leader)
        {
            return withoutLeftovers;
        }

        ulong exact = ObjectGraphHash.Append(withoutLeftovers, NodeHash.OfLeaderFields(node.Core));
        if (!_hashes.TryGetValue(exact, out ulong hash))
        {
            _hashes[exact] = hash = HashAsLeader(node.Core) is { } asLeader ? ObjectGraphHash.Append(withoutLeftovers, asLeader) : exact;
        }

        return hash;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_Role")]
    private static extern void SetRole(ConsensusCore core, ConsensusRole role);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "BecomeLeader")]
    private static extern void BecomeLeader(ConsensusCore core);

    // This election is hypothetical, so a broken invariant is not an alarm. Such a state is never merged with another.
    private ulong? HashAsLeader(ConsensusCore core)
    {
        ConsensusCore elected = _copy.Of(core);
        try
        {
            SetRole(elected, ConsensusRole.Candidate);
            BecomeLeader(elected);
            return NodeHash.OfLeaderFields(elected);
        }
        catch (InvariantViolationException)
        {
            return null;
        }
    }
}
