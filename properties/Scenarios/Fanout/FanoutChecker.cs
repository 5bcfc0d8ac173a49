// Members (over TCP) and read replicas (over ZeroMQ) must apply the same history: at each index, the same term and the same state digest. A
// replica applies consecutive indexes, starting from the state on its disk or from a state that it received.

using SimGraph.Replication.StateMachine;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Fanout;

internal sealed class FanoutChecker(World world)
{
    private readonly Dictionary<ulong, (ulong Term, UInt128 Digest, string By)> _states = [];

    /// <summary>The highest index that any member has applied.</summary>
    public ulong Newest { get; private set; }

    /// <summary>Checks a state that a machine reached by applying an entry, by recovery or by installing a snapshot.</summary>
    public void Reached(string machine, ReplicatedStateMachine state, bool isMember, string how)
    {
        ulong index = state.AppliedIndex;
        if (index == 0)
        {
            return;
        }

        if (_states.TryGetValue(index, out (ulong Term, UInt128 Digest, string By) known))
        {
            world.Count(isMember ? "fanout.compared-over-tcp" : "fanout.compared-over-zeromq");
            if (known.Term != state.AppliedTerm || known.Digest != state.Digest)
            {
                world.Fail(ViolationClass.Safety, "fanout.diverged", known.Term != state.AppliedTerm
                    ? $"{machine} has entry {index} of term {state.AppliedTerm} after {how}, but {known.By} has applied entry {index} of "
                        + $"term {known.Term}"
                    : $"after {how}, {machine} is at entry {index} of term {known.Term}, but its data differs from that of {known.By} "
                        + "at the same entry");
            }

            return;
        }

        if (!isMember)
        {
            world.Fail(
                ViolationClass.Safety, "fanout.applied-before-members",
                $"after {how}, {machine} is at entry {index}, but the members have applied only up to entry {Newest}",
                "a member publishes only entries that are committed and applied.");
            return;
        }

        _states.Add(index, (state.AppliedTerm, state.Digest, machine));
        Newest = Math.Max(Newest, index);
    }
}
