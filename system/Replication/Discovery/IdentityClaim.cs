// A node that has lost its disk counts its boots from 1 again, so the members refuse it in favour of a process that no longer exists. A
// refusal lists that process if it still answers. If none has listed it for a while, the refused node continues above its epoch. Whether
// the node may vote does not depend on this: the membership records its data folder.

using SimGraph.Cluster.Discovery;

namespace SimGraph.Replication.Discovery;

/// <summary>Decides when a refused node may reclaim its identity. Not thread-safe.</summary>
/// <param name="patience">How long the refusals must last without a sign of life from the other process.</param>
internal sealed class IdentityClaim(TimeSpan patience)
{
    private TimeSpan? _refusedSince;
    private ulong _knownEpoch;
    private bool _isDue;

    /// <summary>Handles the answer to a request that was sent at <paramref name="askedAt"/>.</summary>
    public void Observe(in DiscoveryAnswer answer, MemberRecord own, TimeSpan askedAt, TimeSpan now)
    {
        bool isRefused = answer.Verdict is DiscoveryVerdict.Fenced or DiscoveryVerdict.Conflict;
        if (!isRefused || answer.KnownEpoch < own.Epoch || answer.KnownEpoch > long.MaxValue)
        {
            return;
        }

        bool isHolderAlive = answer.Own!.Node == own.Node || answer.Others.Any(other => other.Node == own.Node);
        _knownEpoch = Math.Max(_knownEpoch, answer.KnownEpoch);
        _refusedSince = isHolderAlive ? null : _refusedSince ?? now;
        _isDue = askedAt - _refusedSince >= patience;
    }

    /// <summary>Returns the epoch that this node should now exceed, once; otherwise null.</summary>
    public ulong? TakeDue()
    {
        if (!_isDue)
        {
            return null;
        }

        _isDue = false;
        _refusedSince = null;
        return _knownEpoch;
    }
}
