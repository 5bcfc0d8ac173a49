using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

/// <summary>Checks that a node which has written everything uses the membership that it would also have after a restart.</summary>
internal sealed class MembershipCheck(CoreNode[] nodes)
{
    // Most work changes neither, and the comparison searches the log.
    private readonly (Membership? Used, LogPosition Last)[] _checked = new (Membership?, LogPosition)[nodes.Length];

    public void Check(CoreNode node)
    {
        ConsensusCore core = node.Core!;
        ref (Membership? Used, LogPosition Last) known = ref _checked[node.Id.Value - 1];
        bool isKnown = ReferenceEquals(known.Used, core.Membership) && known.Last == core.Last;
        if (isKnown || node.Stage != 0 || core.HasReady)
        {
            return;
        }

        known = (core.Membership, core.Last);
        Membership stored = node.Recoverable().Membership;
        if (!stored.Equals(core.Membership))
        {
            throw new ProtocolViolationException(
                ViolationClass.Safety,
                "a node uses a membership that it does not store",
                $"n{node.Id} has {RaftText.Of(core.Membership)}, but its disk has {RaftText.Of(stored)}",
                "the newest membership in the log is in force, or else that of the snapshot.",
                RaftText.Grouped(nodes.Select(static one => (one.Id, one.Describe()))));
        }
    }
}
