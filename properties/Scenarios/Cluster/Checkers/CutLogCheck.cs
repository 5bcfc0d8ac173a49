using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>
/// A cut of its log costs a node its full vote, so only a fault that can tear or damage a write may cause one. In particular, a node whose
/// disk was full starts with its full vote. One instance follows all processes of a machine.
/// </summary>
internal sealed class CutLogCheck(Machine machine)
{
    private ulong _cutTerm;
    private long _eventsBeforeLastRecovery;

    /// <summary>Returns the observer for a node that is about to start.</summary>
    public IReplicaObserver Watch(ReplicaOptions options, IReplicaObserver inner)
    {
        long events = machine.Disk.TearingEvents;
        return new StartWatch(inner, () => Check(DiskPath.Join(options.LogDirectory, MarkFile.Name), events));
    }

    /// <summary>A node repairs such a loss, which would hide an acknowledgement of entries that were never durable.</summary>
    public void LossNoticed(bool isRolledBack)
    {
        _eventsBeforeLastRecovery = -1;
        if (!isRolledBack)
        {
            machine.World.Fail(
                ViolationClass.Safety, "log.acknowledged-entries-lost",
                $"{machine.Name} lacks entries that its leader counts as acknowledged, although its folder is no older copy");
        }
    }

    private void Check(string markPath, long eventsBeforeRecovery)
    {
        ulong cutTerm = DurableMark.TryDecode(machine.Disk.Peek(markPath), markPath)?.Cut.Term ?? _cutTerm;
        if (cutTerm > _cutTerm && machine.Disk.TearingEvents == _eventsBeforeLastRecovery)
        {
            machine.World.Fail(
                ViolationClass.Safety, "log.cut-without-tear",
                $"{machine.Name} has cut its log in term {cutTerm}, and lost its full vote, although no crash, power loss, device error or "
                    + "damage has occurred since its previous start");
        }

        (_cutTerm, _eventsBeforeLastRecovery) = (cutTerm, eventsBeforeRecovery);
    }

    private sealed class StartWatch(IReplicaObserver inner, Action started) : ReplicaTap(inner)
    {
        public override void Started(HardState hard, LogPosition last, ReplicatedStateMachine state)
        {
            started();
            base.Started(hard, last, state);
        }
    }
}
