using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>A read replica must apply the members' history: at each index, the same term and the same digest of the state.</summary>
internal sealed class FanoutChecker(World world, CommitChecker commits)
{
    /// <summary>The highest index that any member has applied.</summary>
    public ulong Newest => commits.NewestApplied;

    /// <summary>Checks a state that a replica has reached by applying an entry, by recovery or by installing a snapshot.</summary>
    public void Reached(string machine, ReplicatedStateMachine state, string how)
    {
        ulong index = state.AppliedIndex;
        if (index > Newest)
        {
            world.Fail(
                ViolationClass.Safety, "fanout.applied-before-members",
                $"after {how}, {machine} is at entry {index}, but the members have applied only up to entry {Newest}",
                "a member publishes only entries that are committed and applied.");
            return;
        }

        (ulong term, UInt128? digest) = commits.At(index);
        world.Count("fanout.compared-over-zeromq");
        if (term != state.AppliedTerm)
        {
            world.Fail(
                ViolationClass.Safety, "fanout.diverged",
                $"{machine} has entry {index} of term {state.AppliedTerm} after {how}, but entry {index} of term {term} is committed");
        }
        else if (!Exemptions.DigestNotSeen.AppliesIf(digest is null, world) && digest != state.Digest)
        {
            world.Fail(
                ViolationClass.Safety, "fanout.diverged",
                $"after {how}, {machine} is at entry {index} of term {term}, but its data differs from that of the members at that entry");
        }
    }
}
