// Decides whether what a member sends continues a read replica's copy. Sockets reconnect silently, so no check holds for a whole link:
// each answer has a HistoryFrame, and each publication a ClusterTag. Published entries are applied only after an answer has matched the
// copy's own position, and only within that term, where log matching holds. The first entry of a term comes by a catch-up.
//
// An older member sends neither frames nor tags. The replica then asks for its first entry, which holds the UID. If the member has
// discarded that entry, only terms, later memberships and received states can reveal another cluster.

using SimGraph.Cluster.Consensus;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Log;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Compares a member's history with the copy. Owned by the loop. A check throws <see cref="HistoryConflictException"/>.</summary>
internal sealed class HistoryCheck(ReplicatedStateMachine machine)
{
    private Evidence _evidence;
    private HistoryPosition _reported;
    private (int Publisher, ulong Index)? _lastPublished;

    private enum Evidence
    {
        None,
        FirstEntryNeeded,

        /// <summary>An older member's first entry has been checked, or it no longer has that entry.</summary>
        FirstEntry,
        SameCluster,
        SamePosition,
    }

    /// <summary>Whether the member is an older one whose first entry has not been checked yet.</summary>
    public bool NeedsFirstEntry => _evidence == Evidence.FirstEntryNeeded;

    /// <summary>Whether the member has had the state of the copy, as far as its release can show that.</summary>
    public bool IsConfirmed => _evidence is Evidence.SamePosition or Evidence.FirstEntry;

    /// <summary>Whether the member's last answer shows a state, but an older one than the copy had before the request.</summary>
    public bool IsBehind { get; private set; }

    private ClusterUid Cluster => machine.Membership?.Cluster ?? default;

    private HistoryPosition Own => new(Cluster, machine.Applied, machine.Digest);

    /// <summary>Forgets what is known about the member, because another process may have taken its place.</summary>
    public void Reset()
    {
        _evidence = Evidence.None;
        _reported = default;
        IsBehind = false;
        _lastPublished = null;
    }

    /// <summary>Records that the current position is reported. The copy may have advanced when the answer arrives.</summary>
    public void Reported() => _reported = Own;

    /// <summary>Whether a publication cannot come from the same process as the one before it.</summary>
    public bool IsRestart(int publisher, ulong index) => _lastPublished is { } last && (last.Publisher != publisher || index < last.Index);

    /// <summary>Checks an entry or a beat of the one member that publishes on this link.</summary>
    public void Published(int publisher, LogPosition position)
    {
        _lastPublished = (publisher, position.Index);
        if (ClusterTag.IsTag(publisher) && publisher != ClusterTag.Unknown && Cluster.IsKnown && publisher != ClusterTag.Of(Cluster))
        {
            throw new HistoryConflictException($"its cluster does not have the id {Cluster}");
        }

        Require(new HistoryPosition(Cluster: null, position));
        if (!ClusterTag.IsTag(publisher) && machine.AppliedIndex == 0)
        {
            _evidence = Evidence.FirstEntry;
        }
    }

    /// <summary>Whether a publisher's entries belong to the history of the copy.</summary>
    public bool Trusts(int publisher) => ClusterTag.IsTag(publisher)
        ? (_evidence is Evidence.SamePosition or Evidence.FirstEntry) && Cluster.IsKnown && publisher == ClusterTag.Of(Cluster)
        : _evidence == Evidence.FirstEntry;

    /// <summary>Whether the next entry may be applied as it was published. If not, a catch-up fetches it.</summary>
    public bool MayApply(int publisher, LogEntry entry) =>
        Trusts(publisher) && (entry.Term == machine.AppliedTerm || (!ClusterTag.IsTag(publisher) && entry.Term > machine.AppliedTerm));

    /// <summary>Checks the frame of an answer; null stands for an older member. Returns whether the answer may be used.</summary>
    public bool Answered(HistoryPosition? frame)
    {
        if (frame is not { } member)
        {
            bool isChecked = _evidence == Evidence.FirstEntry || machine.AppliedIndex == 0;
            _evidence = isChecked ? Evidence.FirstEntry : Evidence.FirstEntryNeeded;
            return isChecked;
        }

        HistoryPosition own = Own;
        if ((own.ConflictWith(member) ?? _reported.ConflictWith(member)) is { } conflict)
        {
            throw new HistoryConflictException(conflict);
        }

        bool isAtCopy = own.Index == 0 || (member.Digest is not null && member.Index > 0
            && (member.Index == own.Index || member.Index == _reported.Index));
        _evidence = isAtCopy || _evidence == Evidence.SamePosition ? Evidence.SamePosition : Evidence.SameCluster;
        IsBehind = !IsConfirmed && member.Index > 0 && member.Index < _reported.Index;
        return true;
    }

    /// <summary>Records that an older member has sent its first entry, or no longer has it.</summary>
    public void FirstEntryChecked() => _evidence = Evidence.FirstEntry;

    /// <summary>Checks the term of an entry, and the UID if the entry holds one.</summary>
    public void Require(LogEntry entry)
    {
        ClusterUid? cluster = entry.Kind == LogEntryKind.Membership ? Membership.Decode(entry.Payload.Span).Cluster : null;

        // A restored cluster has no UID for a short time, and an upgraded one had none at first. Only in the first entry is that evidence.
        bool isEvidence = entry.Index == 1 || cluster is { IsKnown: true };
        Require(new HistoryPosition(isEvidence ? cluster : null, new LogPosition(entry.Index, entry.Term)));
    }

    /// <summary>Checks the position of a state, and its UID if this chunk holds the membership.</summary>
    /// <exception cref="FormatException">The chunk is malformed.</exception>
    public void Require(StateChunkMessage chunk)
    {
        ClusterUid? cluster = null;
        for (ReadOnlySpan<byte> rest = chunk.Data.Span; !rest.IsEmpty;)
        {
            (int key, int value) = StagedState.ReadHead(rest);
            rest = rest[FrozenState.PairHeadBytes..];
            if (rest[..key].SequenceEqual(StateKeys.Membership.Span))
            {
                cluster = Membership.Decode(rest.Slice(key, value)).Cluster;
            }

            rest = rest[(key + value)..];
        }

        Require(new HistoryPosition(cluster is { IsKnown: true } ? cluster : null, chunk.Position));
    }

    private void Require(HistoryPosition member)
    {
        if (Own.ConflictWith(member) is { } conflict)
        {
            throw new HistoryConflictException(conflict);
        }
    }
}
