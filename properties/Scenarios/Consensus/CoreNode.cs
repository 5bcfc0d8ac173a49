// One member of a cluster of cores: a core and a model of its disk. A crash loses the core and keeps the persisted state. A Ready is
// processed in stages, so that a crash, a message or a tick can occur between any two of them.

using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Consensus;

internal sealed class CoreNode(NodeId id)
{
    private readonly List<LogEntry> _disk = [];
    private readonly Dictionary<LogPosition, Membership?> _offered = [];
    private Membership? _snapshotMembership;
    private Membership _initialMembership = Membership.Empty;
    private (LogEntry Entry, Membership Membership)? _decoded;

    public NodeId Id { get; } = id;

    /// <summary>The incarnation of the data folder; 0 if incarnations are not tracked.</summary>
    public ulong Folder { get; private set; }

    /// <summary>The server that had this id before its disk was lost.</summary>
    public CoreNode? Predecessor { get; init; }

    /// <summary>Whether its disk was lost, and the new one has received no entry yet.</summary>
    public bool IsWiped => Predecessor is not null && DurableLastIndex == 0;

    public ConsensusCore? Core { get; private set; }

    public Ready? Taken { get; private set; }

    public int Stage { get; set; }

    public HardState DurableHard { get; private set; }

    /// <summary>The cuts of its log, as a real log reports them.</summary>
    public TailCut Cut { get; private set; }

    /// <summary>The durable entries that those cuts have removed. Their acknowledgements may still arrive.</summary>
    public ImmutableArray<LogPosition> Lost { get; private set; } = [];

    /// <summary>The newest durable snapshot.</summary>
    public LogPosition Snapshot { get; private set; }

    public ulong AppliedIndex { get; private set; }

    /// <summary>The membership as of <see cref="AppliedIndex"/>; null if none was applied.</summary>
    public Membership? AppliedMembership { get; private set; }

    /// <summary>The membership as of <see cref="Snapshot"/>.</summary>
    public Membership? SnapshotMembership => _snapshotMembership;

    /// <summary>The node's clock, in ticks.</summary>
    public double Clock { get; set; }

    /// <summary>The ticks of that clock in one tick of true time; 0 without leases, where nodes tick at any time.</summary>
    public double ClockRate { get; set; }

    /// <summary>The highest commit index checked since the node last started.</summary>
    public ulong SeenCommit { get; set; }

    public ulong SeenTerm { get; set; }

    public ulong SeenLeadingTerm { get; set; }

    public ulong CompactedTo { get; private set; }

    public FollowerPromises Promises { get; } = new();

    /// <summary>Null unless the driver ticks the core through it.</summary>
    public OfficePromises? Office { get; set; }

    public LeaderEvidence Evidence { get; } = new();

    public IReadOnlyList<UnconfirmedRead> PendingReads => Evidence.Reads;

    /// <summary>The log as handed out, durable or not.</summary>
    public List<LogEntry> Handed { get; } = [];

    public ulong DurableLastIndex => _disk.Count > 0 ? _disk[^1].Index : Snapshot.Index;

    // As in a real recovery, the snapshot wins over a log that does not contain its position.
    private bool IsLogObsolete => CompactedTo != Snapshot.Index && DurableTermAt(Snapshot.Index) != Snapshot.Term;

    /// <summary>Whether a membership's member is this node with its current data folder.</summary>
    public bool Is(Member? member) => member is not null && member.Id == Id && (member.Incarnation == 0 || member.Incarnation == Folder);

    /// <summary>This node or the predecessor that has the data folder of a member; null if none has.</summary>
    public CoreNode? ServerOf(Member? member) => Is(member) ? this : Predecessor?.ServerOf(member);

    /// <summary>The end of the log and the membership that the node would have after a restart.</summary>
    public (LogPosition Last, Membership Membership) Recoverable()
    {
        Membership earlier = _snapshotMembership ?? _initialMembership;
        if (_disk.Count == 0 || IsLogObsolete)
        {
            return (Snapshot, earlier);
        }

        var last = new LogPosition(_disk[^1].Index, _disk[^1].Term);
        if (_disk.FindLast(static e => e.Kind == LogEntryKind.Membership) is not { } entry)
        {
            return (last, earlier);
        }

        if (!ReferenceEquals(_decoded?.Entry, entry))
        {
            _decoded = (entry, Membership.Decode(entry.Payload.Span));
        }

        return (last, _decoded!.Value.Membership);
    }

    public void Start(ConsensusOptions options, Random jitter, IProbes probes)
    {
        Folder = options.Incarnation;
        _initialMembership = options.Members;
        if (IsLogObsolete)
        {
            _disk.Clear();
        }

        _disk.RemoveAll(e => e.Index <= Snapshot.Index);
        CompactedTo = Snapshot.Index;
        Handed.Clear();
        Handed.AddRange(_disk);
        AppliedIndex = Snapshot.Index;
        AppliedMembership = _snapshotMembership;
        SeenCommit = Snapshot.Index;
        SeenTerm = DurableHard.Term;
        SeenLeadingTerm = 0;
        Promises.OnStart(options, DurableHard);
        Core = new ConsensusCore(
            options,
            new ConsensusState { Hard = DurableHard, Start = Snapshot, Membership = _snapshotMembership,
            Entries = _disk.ToImmutableArray(), Cut = Cut }, jitter, probes);
    }

    public void Receive(ConsensusMessage message, ulong incarnation = 0)
    {
        if (Core is null)
        {
            return;
        }

        if (message.Kind == MessageKind.InstallSnapshot)
        {
            _offered[message.Snapshot] = message.SnapshotMembership;
        }

        Evidence.OnReceive(Core, message, incarnation);
        if (Office is null)
        {
            Promises.Step(Core, message, incarnation);
        }
        else
        {
            Office.Step(Core, message, incarnation, Promises);
        }
    }

    /// <summary>Passes the current clock reading to the core.</summary>
    public void ShowClock() => Core?.ObserveClock((ulong)Clock + 1);

    public void Apply(LogEntry entry)
    {
        AppliedIndex = entry.Index;
        if (entry.Kind == LogEntryKind.Membership)
        {
            AppliedMembership = Membership.Decode(entry.Payload.Span);
        }
    }

    /// <summary>Sets the persisted state of a node that has not started yet.</summary>
    public void Seed(HardState hard, IEnumerable<LogEntry> entries)
    {
        DurableHard = hard;
        _disk.AddRange(entries);
    }

    public void Crash()
    {
        Promises.OnCrash(Core);
        Evidence.OnCrash();
        Core = null;
        _offered.Clear();
        Taken = null;
        Stage = 0;
    }

    /// <summary>Cuts a bad tail off the log of a node that is down.</summary>
    /// <param name="damaged">The most commands that the tail includes; 0 for a torn write.</param>
    public void CutLog(int damaged)
    {
        while (damaged-- > 0 && _disk is [.., { Kind: LogEntryKind.Command } last] && last.Index > Snapshot.Index)
        {
            Lost = Lost.Add(new LogPosition(last.Index, last.Term));
            _disk.RemoveAt(_disk.Count - 1);
        }

        Cut = new TailCut(Math.Max(Cut.Term, Recoverable().Last.Term), NeedsNewTerm: true);
    }

    /// <summary>Whether its vote for a candidate whose log ends at this position counts without the votes of all others.</summary>
    public bool HasFullVoteFor(LogPosition candidate) => Cut.Term == 0 || Cut.Term < candidate.Term;

    /// <summary>Returns whether the core accepts the read.</summary>
    public bool RequestRead(ulong context, ulong committedIndex)
    {
        bool isAccepted = Core!.TryRequestRead(context);
        if (isAccepted)
        {
            Evidence.OnRead(this, context, committedIndex);
        }

        return isAccepted;
    }

    /// <summary>Runs the next stage of processing a Ready.</summary>
    public void Work(ProtocolChecker checker, Action<CoreNode> send)
    {
        switch (Stage)
        {
            case 0 when Core is { HasReady: true }:
                ulong lastBefore = Handed.Count > 0 ? Handed[^1].Index : Math.Max(CompactedTo, Snapshot.Index);
                Take();
                checker.OnTaken(this, lastBefore);
                break;
            case 1:
                Persist();
                checker.OnPersisted(this);
                Stage = 2;
                break;
            case 2:
                send(this);
                Stage = 3;
                break;
            case 3:
                checker.OnApply(this);
                Finish();
                checker.OnStep(this);
                if (!Core!.HasReady)
                {
                    checker.OnIdle(this);
                }

                break;
            default:
                break;
        }
    }

    public Ready Take()
    {
        Taken = Core!.TakeReady();
        Evidence.OnTaken(Core, Taken);
        Office?.OnTaken(Core, Taken);
        Stage = 1;
        if (Taken.Snapshot is not null)
        {
            Handed.Clear();
        }

        for (int i = 0; i < Taken.Entries.Count; i++)
        {
            Overwrite(Handed, Taken.Entries[i]);
        }

        return Taken;
    }

    /// <summary>Writes the taken Ready to the disk or, on a crash, only its first <paramref name="parts"/> parts.</summary>
    public void Persist(int parts = int.MaxValue)
    {
        Ready ready = Taken!;
        if (ready.Snapshot is { } snapshot && parts-- > 0)
        {
            Snapshot = snapshot;
            _snapshotMembership = _offered[snapshot];
        }

        if (ready.Hard is { } hard && parts-- > 0)
        {
            DurableHard = hard;
            Cut = Cut with { NeedsNewTerm = false };
        }

        if (ready.Snapshot is { } start && parts-- > 0)
        {
            _disk.Clear();
            CompactedTo = start.Index;
            AppliedIndex = start.Index;
            AppliedMembership = _snapshotMembership;
        }

        for (int i = 0; i < ready.Entries.Count && parts-- > 0; i++)
        {
            Overwrite(_disk, ready.Entries[i]);
        }
    }

    public void Finish()
    {
        Ready ready = Taken!;
        Taken = null;
        Stage = 0;
        Core!.Advance(ready);
    }

    /// <summary>Takes a durable snapshot at the applied index and compacts the log, leaving a tail.</summary>
    public void TakeSnapshot(ulong appliedTerm, ulong tail)
    {
        Snapshot = new LogPosition(AppliedIndex, appliedTerm);
        _snapshotMembership = AppliedMembership;
        ulong target = AppliedIndex > tail ? AppliedIndex - tail : 0;
        LogEntry? entry = EntryAt(_disk, target);
        if (entry is not null)
        {
            CompactedTo = target;
            Core!.CompactTo(new LogPosition(entry.Index, entry.Term));
            _disk.RemoveAll(e => e.Index <= target);
            Handed.RemoveAll(e => e.Index <= target);
        }
    }

    public bool IsDurable(ulong index, ulong term) =>
        index <= CompactedTo || index <= Snapshot.Index || EntryAt(_disk, index)?.Term == term;

    public ulong? DurableTermAt(ulong index) => EntryAt(_disk, index)?.Term;

    public string Describe()
    {
        IEnumerable<LogPosition> log = _disk.Where(e => e.Index > Snapshot.Index).Select(static e => new LogPosition(e.Index, e.Term));
        string disk = $"on disk: {RaftText.Of(DurableHard)}, {RaftText.LogOf(Snapshot, log)}";
        return Core is not { } core ? $"down; {disk}"
            : $"{RaftText.Of(core.Role, core.Term)}; {disk}; "
                + (IsDurable(core.Last.Index, core.Last.Term) ? string.Empty : $"in memory up to {RaftText.Of(core.Last)}; ")
                + $"committed up to {core.CommitIndex}; {RaftText.Of(core.Membership)}"
                + (ClockRate > 0 ? FormattableString.Invariant($"; clock rate {ClockRate:0.000}") : string.Empty);
    }

    public LogEntry? HandedAt(ulong index) => EntryAt(Handed, index);

    private static LogEntry? EntryAt(List<LogEntry> log, ulong index) =>
        log.Count > 0 && index >= log[0].Index && index <= log[^1].Index ? log[(int)(index - log[0].Index)] : null;

    private static void Overwrite(List<LogEntry> log, LogEntry entry)
    {
        if (log.Count > 0 && entry.Index <= log[^1].Index)
        {
            int keep = Math.Max(0, (int)((long)entry.Index - (long)log[0].Index));
            log.RemoveRange(keep, log.Count - keep);
        }

        log.Add(entry);
    }

    /// <summary>Returns a copy of the message that carries this node's snapshot.</summary>
    public ConsensusMessage WithSnapshot(ConsensusMessage message) => new()
    {
        Kind = message.Kind,
        From = message.From,
        To = message.To,
        Term = message.Term,
        Folder = message.Folder,
        Cluster = message.Cluster,
        Snapshot = Snapshot,
        SnapshotMembership = SnapshotMembership,
    };
}
