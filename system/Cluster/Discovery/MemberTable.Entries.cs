namespace SimGraph.Cluster.Discovery;

/// <content>The per-member state and the admission results.</content>
public sealed partial class MemberTable
{
    private MemberState StateOf(Entry entry, TimeSpan now)
    {
        if (entry.LastSeen is not { } lastSeen)
        {
            return MemberState.Unheard;
        }

        TimeSpan silence = now - lastSeen;
        return silence >= _options.FailureAfter ? MemberState.Dead
            : silence >= _options.HeartbeatInterval * _options.SuspectAfterMissed ? MemberState.Suspect
            : MemberState.Alive;
    }

    private static Admission Welcome(ulong epoch) => new(AdmissionVerdict.Welcome, epoch, string.Empty);

    private static Admission Stale(MemberRecord record, ulong known) => new(
        AdmissionVerdict.Fenced,
        known,
        $"epoch {record.Epoch} of node {record.Node.Value} at {record.Address} is stale, epoch {known} is known: a clone, or a wiped "
            + "disk; it is refused while the newer process answers");

    private static Admission Rival(MemberRecord refused, MemberRecord holder) => new(
        AdmissionVerdict.Conflict,
        holder.Epoch,
        $"node {refused.Node.Value} of epoch {refused.Epoch} claims to be at {refused.Address}, and is known at {holder.Address}: two "
            + "machines have one identity; stop one of them");

    private enum Source
    {
        Gossip,
        Announcement,
        Answer,
    }

    private sealed class Entry(MemberRecord record, TimeSpan now)
    {
        internal MemberRecord Record { get; set; } = record;

        internal TimeSpan KnownSince { get; set; } = now;

        internal TimeSpan? FirstSeen { get; set; }

        internal TimeSpan? LastSeen { get; set; }

        internal TimeSpan SilentSince => LastSeen ?? KnownSince;

        internal MemberState ReportedState { get; set; } = MemberState.Unheard;

        internal MemberRecord? ReportedRival { get; set; }
    }

    private sealed class Fence(ulong epoch, long number)
    {
        internal ulong Epoch { get; } = epoch;

        internal long Number { get; } = number;

        internal MemberRecord? ReportedRival { get; set; }
    }
}
