// The work that the core needs done. The owner, in this order: installs Snapshot, makes Hard and Entries durable (one batch), sends
// Messages, hands Committed to its state machine, and calls Advance. It answers Reads once their index is applied. Messages that are
// promises must not be sent before the durable write, because votes and acknowledgements promise the contents of Hard, Entries and Snapshot
// (dissertation section 3.8, persistent state and server restarts). Other messages may be sent earlier (section 10.2.1).
//
// The object and its lists are reused: nothing in it may be touched after Advance. The messages and entries inside may be kept.

using SimGraph.Storage.Log;

namespace SimGraph.Cluster.Consensus;

/// <summary>One batch of work for the owner of a <see cref="ConsensusCore"/>.</summary>
public sealed class Ready
{
    internal Ready()
    {
    }

    /// <summary>Term and vote to make durable, when they changed.</summary>
    public HardState? Hard { get; internal set; }

    /// <summary>If not 0, the node has lost entries of this term or earlier ones. Must be durable before <see cref="Hard"/>.</summary>
    public ulong LostTerm { get; internal set; }

    /// <summary>
    /// A snapshot that replaces the state machine and the entire log. Its data arrived with an InstallSnapshot message passed to the core.
    /// </summary>
    public LogPosition? Snapshot { get; internal set; }

    /// <summary>Contiguous entries to make durable. They replace any entries in the log at the same or later indexes.</summary>
    public IReadOnlyList<LogEntry> Entries => EntryList;

    /// <summary>
    /// Messages to send once the state above is durable; those that are not promises (<see cref="ConsensusMessage.IsPromise"/>) may be sent
    /// earlier. Messages may be lost.
    /// </summary>
    public IReadOnlyList<ConsensusMessage> Messages => MessageList;

    /// <summary>Entries to apply in order, now or later. A core hands each entry out once, after it is durable on this node.</summary>
    public IReadOnlyList<LogEntry> Committed => CommittedList;

    /// <summary>Reads that may be answered once their index is applied.</summary>
    public IReadOnlyList<ReadConfirmation> Reads => ReadList;

    /// <summary>Contexts of reads that this node can no longer confirm, because it is no longer the leader.</summary>
    public IReadOnlyList<ulong> FailedReads => FailedReadList;

    internal List<LogEntry> EntryList { get; } = [];

    internal List<ConsensusMessage> MessageList { get; set; } = [];

    internal List<LogEntry> CommittedList { get; } = [];

    internal List<ReadConfirmation> ReadList { get; } = [];

    internal List<ulong> FailedReadList { get; } = [];

    internal void Clear()
    {
        Hard = null;
        LostTerm = 0;
        Snapshot = null;
        EntryList.Clear();
        MessageList.Clear();
        CommittedList.Clear();
        ReadList.Clear();
        FailedReadList.Clear();
    }
}
