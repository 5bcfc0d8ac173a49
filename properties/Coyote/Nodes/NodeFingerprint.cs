// States during the set-up and the restart count too.

using SimGraph.Cluster.Consensus;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// What counts as the state of a node when distinct states are counted. It leaves out tasks, timers, messages and data, so many schedules
/// pass through the same states.
/// </summary>
/// <param name="Life">How far it has started or stopped.</param>
/// <param name="Role">Its role in the consensus.</param>
/// <param name="Term">The term in which it has that role.</param>
/// <param name="Leader">The leader that it knows, or 0.</param>
/// <param name="Persisted">The index of the last entry that it has flushed to its log.</param>
/// <param name="Applied">The index of the last entry that it has applied.</param>
internal readonly record struct NodeFingerprint(MemberLife Life, ConsensusRole Role, ulong Term, int Leader, ulong Persisted, ulong Applied)
{
    /// <summary>Extends a hash by this state. Unlike <see cref="HashCode"/>, it gives the same result in each process.</summary>
    internal ulong AddTo(ulong hash)
    {
        ulong[] values = [(ulong)Life, (ulong)Role, Term, (ulong)Leader, Persisted, Applied];
        foreach (ulong value in values)
        {
            hash = (hash + value + 1) * 0x9E3779B97F4A7C15;
            hash ^= hash >> 32;
        }

        return hash;
    }
}
