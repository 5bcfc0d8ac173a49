// An index alone identifies nothing. A cluster that is founded again or restored under the same name reuses indexes and terms, and one
// whose data folders were rolled back also keeps its UID. So every consumer of the log compares where it is with where its source is.

using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;

namespace SimGraph.Replication;

/// <summary>A position in the history of one cluster, with as much evidence as is at hand.</summary>
/// <param name="Cluster">The UID of the cluster; the default value if it has none at this position, and null if that is not known.</param>
/// <param name="Position">An applied entry.</param>
/// <param name="Digest">The digest of the state after that entry; null if it is not known.</param>
internal readonly record struct HistoryPosition(ClusterUid? Cluster, LogPosition Position, UInt128? Digest = null)
{
    public ulong Index => Position.Index;

    /// <summary>Why a member's position cannot be in the same history as this one; null if it may be.</summary>
    public string? ConflictWith(HistoryPosition member)
    {
        if (Index == 0)
        {
            return null;
        }

        if (IsOfAnotherCluster(member))
        {
            return $"its cluster has the id {member.Cluster}, not {Cluster}";
        }

        // Terms never decrease along a log.
        int indexOrder = member.Index.CompareTo(Index);
        int termOrder = member.Position.Term.CompareTo(Position.Term);
        if (termOrder != 0 && termOrder != indexOrder)
        {
            return $"its entry {member.Position} cannot be in one log with entry {Position}";
        }

        bool hasOtherState = member.Index == Index && member.Digest is { } theirs && Digest is { } ours && theirs != ours;
        return hasOtherState ? $"it has another state at entry {Position}" : null;
    }

    /// <summary>Whether the UIDs show that the positions belong to different clusters.</summary>
    public bool IsOfAnotherCluster(HistoryPosition member)
    {
        if (Cluster is not { } ours || member.Cluster is not { } theirs)
        {
            return false;
        }

        // If a cluster has had its UID since its first entry, every state of that cluster contains the UID.
        return ours.IsKnown && theirs.IsKnown ? ours.Value != theirs.Value : ours.IsOriginal || theirs.IsOriginal;
    }
}
