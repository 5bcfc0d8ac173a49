// Applies each committed entry in order, once, with the same result on every replica. Owns the tree that holds the graph and the client
// sessions. The consensus log doubles as the tree's write-ahead log: each entry becomes one batch whose sequence number is the entry's
// index, and after a restart the node reapplies the entries that the tables do not hold yet. A payload that is not a command gets the same
// error on every replica.
//
// A committed entry cannot be refused any more, so it always applies, in bounded memory: no option of the tree limits it, the graph store
// holds only some of its elements at a time, and a large batch goes to the disk in parts.
//
// Concurrency model: one owner applies, freezes and installs, one operation at a time. Concurrently, other tasks run queries, read frozen
// states and stage received ones. Fault model: an exception from the tree in ApplyAsync or InstallAsync leaves the in-memory state unknown,
// so the process must end.

using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Runtime.Tasks;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.StateMachine;

/// <summary>The graph and the session table as a deterministic function of the log.</summary>
public sealed class ReplicatedStateMachine
{
    private const long MembershipSeed = 4;

    // The largest value is a node with all its labels and properties.
    private const int ValueBytesMin = 2 * GraphLimits.PropertiesBytesMax;

    private readonly StateMachineOptions _options;
    private readonly IProbes _probes;
    private readonly LsmTree _tree;
    private readonly SpillingBatch _entryBatch;
    private readonly WriteBatch _batch;
    private readonly ArrayBufferWriter<byte> _scratch = new();
    private readonly ArrayBufferWriter<byte> _answer = new();
    private readonly RecentDigests _recent = new();
    private readonly byte[] _staleRequest;
    private readonly byte[] _sessionExpired;
    private readonly byte[] _malformed;
    private UInt128 _membershipDigest;
    private GraphStore _graph;
    private SessionTable _sessions;

    private ReplicatedStateMachine(StateMachineOptions options, IProbes probes, LsmTree tree)
    {
        _options = options;
        _probes = probes;
        _tree = tree;
        _entryBatch = tree.CreateSpillingBatch();
        _batch = _entryBatch.Changes;
        _graph = new GraphStore(tree, probes);
        _sessions = new SessionTable(options.SessionsMax);
        _staleRequest = Encoded(ClientResult.StaleRequest);
        _sessionExpired = Encoded(ClientResult.SessionExpired);
        _malformed = Encoded(ClientResult.Malformed);
    }

    /// <summary>Index of the last entry that was applied; 0 before the first.</summary>
    public ulong AppliedIndex => _tree.LastSequence;

    /// <summary>Term of the last applied entry.</summary>
    public ulong AppliedTerm { get; private set; }

    public LogPosition Applied => new(AppliedIndex, AppliedTerm);

    /// <summary>Payload bytes of all entries that this process has applied.</summary>
    internal long AppliedBytes { get; private set; }

    /// <summary>Index of the last entry that is in the tables, so that a restart does not need the log for it.</summary>
    public ulong DurableIndex => _tree.DurableSequence;

    /// <summary>The graph. Changed only by <see cref="ApplyAsync"/>; <see cref="InstallAsync"/> replaces the instance.</summary>
    public GraphStore Graph => _graph;

    /// <summary>The change that the last applied entry made to the graph; null if it made none, as for a duplicate request.</summary>
    public GraphChange? LastChange { get; private set; }

    /// <inheritdoc cref="LsmTree.Unreleased"/>
    internal (int Snapshots, int Tables) Unreleased => _tree.Unreleased;

    /// <inheritdoc cref="LsmTree.Statistics"/>
    internal LsmStatistics Statistics => _tree.Statistics;

    /// <summary>For checks of its files only. Every change goes through this class.</summary>
    internal LsmTree Tree => _tree;

    public int SessionCount => _sessions.Count;

    /// <summary>Whether a session's request would be applied if it arrived now. Callable from any task.</summary>
    internal bool Expects(ulong session, ulong request) => _sessions.Expects(session, request);

    /// <summary>The membership of the last applied entry that held one; null before the first.</summary>
    public Membership? Membership { get; private set; }

    /// <summary>
    /// Hash of the graph, the sessions and the membership; cheap to read. Equal on all replicas with the same <see cref="AppliedIndex"/>.
    /// </summary>
    public UInt128 Digest => unchecked(_graph.Digest + _sessions.Digest + _membershipDigest);

    /// <summary>Opens the state on the disk, or creates an empty one.</summary>
    /// <param name="platform">Disk, clock and probes.</param>
    /// <param name="owner">Owns the tree's tasks.</param>
    /// <param name="options">Validated here.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="ArgumentException">The options are not valid.</exception>
    /// <exception cref="LsmException">The tree is damaged, or the disk failed.</exception>
    /// <exception cref="Runtime.Disk.DiskException">The disk failed while the state was read.</exception>
    /// <exception cref="FormatException">The tree does not hold a valid state.</exception>
    public static async Task<ReplicatedStateMachine> OpenAsync(
        IPlatform platform, TaskScope owner, StateMachineOptions options, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(platform);
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        LsmOptions treeOptions = options.Tree with
        {
            KeyBytesMax = WriteBatch.KeyBytesMax,
            ValueBytesMax = Math.Max(options.Tree.ValueBytesMax, ValueBytesMin),
            WaitsForSlowWork = true,
        };
        LsmTree tree = await LsmTree.OpenAsync(platform, owner, treeOptions, cancellationToken);
        try
        {
            var machine = new ReplicatedStateMachine(options, platform.Probes, tree);
            await machine.LoadAsync(cancellationToken);
            return machine;
        }
        catch
        {
            await AbandonAsync(tree);
            throw;
        }
    }

    /// <summary>Applies the next committed entry.</summary>
    /// <returns>The encoded <see cref="ClientResult"/> of a command; empty for other kinds of entries.</returns>
    public async ValueTask<ReadOnlyMemory<byte>> ApplyAsync(LogEntry entry, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(entry);
        Invariant.Check(entry.Index == AppliedIndex + 1, "log entries are applied in order, each once");
        Invariant.Check(entry.Term >= AppliedTerm, "terms never decrease along the log");
        _entryBatch.Begin(entry.Index);
        LastChange = null;
        try
        {
            ReadOnlyMemory<byte> result = entry.Kind is LogEntryKind.Command or LogEntryKind.UnboundedCommand
                ? await PrepareAsync(entry, cancellationToken) : default;
            if (entry.Kind == LogEntryKind.IndexStep)
            {
                await ContinueIndexAsync(cancellationToken);
            }

            if (entry.Kind == LogEntryKind.Membership)
            {
                _batch.Put(StateKeys.Membership.Span, entry.Payload.Span);
                SetMembership(entry.Payload.Span);
            }

            if (entry.Term != AppliedTerm || _batch.Count == 0)
            {
                PutTerm(entry.Term);
            }

            await _entryBatch.ApplyAsync(cancellationToken);
            _graph.Applied();
            AppliedTerm = entry.Term;
            AppliedBytes += entry.Payload.Length;
            _recent.Add(Applied, Digest);
            return result;
        }
        catch
        {
            await _entryBatch.AbandonAsync();
            throw;
        }
    }

    /// <summary>
    /// Answers an encoded <see cref="GraphQuery"/> from the current state; a malformed query gets a <see cref="FailedAnswer"/>. Callable
    /// from any task.
    /// </summary>
    /// <returns>The encoded <see cref="GraphAnswer"/>.</returns>
    public async ValueTask<ReadOnlyMemory<byte>> AskAsync(ReadOnlyMemory<byte> query, CancellationToken cancellationToken)
    {
        GraphAnswer answer;
        try
        {
            answer = await _graph.AskAsync(GraphQuery.Decode(query.Span), at: null, cancellationToken);
        }
        catch (FormatException)
        {
            answer = new FailedAnswer(GraphError.Malformed);
        }

        lock (_answer)
        {
            _answer.ResetWrittenCount();
            answer.Encode(_answer);
            return _answer.WrittenSpan.ToArray();
        }
    }

    /// <summary>
    /// Flushes all applied entries to tables. Afterwards, <see cref="DurableIndex"/> is at least the <see cref="AppliedIndex"/> at the time
    /// of the call.
    /// </summary>
    public async Task FlushAsync(CancellationToken cancellationToken) => await _tree.FlushAsync(cancellationToken);

    /// <summary>Throws if the state's disk has failed permanently, or any reader has found a damaged table.</summary>
    /// <exception cref="LsmCorruptException">A table is damaged.</exception>
    /// <exception cref="LsmFailedException">The tree has failed.</exception>
    public void ThrowIfFailed() => _tree.ThrowIfFailed();

    /// <summary>Checks the graph's internal consistency, and its digest against a full scan. Reads the entire state.</summary>
    public async Task<GraphVerification> VerifyAsync(CancellationToken cancellationToken) => await _graph.VerifyAsync(cancellationToken);

    /// <summary>Ends the tree's work and closes its files; does not flush. Idempotent.</summary>
    public async Task StopAsync() => await _tree.StopAsync();

    /// <summary>Pins the current state, to be sent to a follower.</summary>
    internal FrozenState Freeze()
    {
        LsmSnapshot pinned = _tree.TakeSnapshot();
        Invariant.Check(pinned.Sequence == AppliedIndex, "the frozen state is the applied state");
        return new FrozenState(Applied, Membership, _tree, pinned);
    }

    /// <inheritdoc cref="RecentDigests.Recall"/>
    internal HistoryPosition Recall(ulong index) => _recent.Recall(index);

    /// <summary>Opens a cursor over all pairs, for checks. Callable from any task.</summary>
    internal LsmCursor OpenCursor() => _tree.OpenCursor(LsmRange.All, at: null);

    /// <summary>Starts staging a state that a leader sends. Callable from any task.</summary>
    internal StagedState BeginReceive(LogPosition position, long bytesMax)
    {
        _probes.Reachable("repl.snapshot-begun");
        return new StagedState(position, _tree.BeginReplacement(position.Index), bytesMax);
    }

    /// <summary>Replaces the entire state with a received one; durable when it returns.</summary>
    /// <exception cref="LsmException">The tree failed; it is unknown which state a restart will find.</exception>
    /// <exception cref="Runtime.Disk.DiskException">
    /// The disk failed while the new state was read; a restart finds the new state.
    /// </exception>
    /// <exception cref="FormatException">
    /// The new state is not valid for this program and these options; a restart still finds it.
    /// </exception>
    internal async Task InstallAsync(StagedState staged, CancellationToken cancellationToken)
    {
        Invariant.Check(staged.IsComplete, "only a complete state is installed");
        Invariant.Check(staged.Position.Index > AppliedIndex, "an installed state is newer than what it replaces");
        await _tree.ReplaceAsync(staged.Replacement, cancellationToken);
        _graph = new GraphStore(_tree, _probes);
        LastChange = null;
        await LoadAsync(cancellationToken);
        Invariant.Check(Applied == staged.Position, "an installed state has its announced position");
    }

    private static async Task AbandonAsync(LsmTree tree)
    {
        try
        {
            await tree.StopAsync();
        }
        catch (StopTimeoutException)
        {
            // The owner's stop waits for tasks blocked by a hung disk. The reason why opening failed is the more useful error.
        }
    }

    private async Task LoadAsync(CancellationToken cancellationToken)
    {
        LsmValue term = await _tree.GetAsync(StateKeys.Applied, at: null, cancellationToken);
        AppliedTerm = term.Found ? BinaryPrimitives.ReadUInt64LittleEndian(term.Value.Span) : 0;
        LsmValue membership = await _tree.GetAsync(StateKeys.Membership, at: null, cancellationToken);
        Membership = null;
        _membershipDigest = 0;
        if (membership.Found)
        {
            SetMembership(membership.Value.Span);
        }

        await _graph.LoadAsync(cancellationToken);
        _sessions = await SessionTable.LoadAsync(_tree, _options.SessionsMax, AppliedIndex, cancellationToken);
        _recent.Add(Applied, Digest);
    }

    private void SetMembership(ReadOnlySpan<byte> encoded)
    {
        Membership = Membership.Decode(encoded);
        _membershipDigest = XxHash128.HashToUInt128(encoded, MembershipSeed);
    }

    private void PutTerm(ulong term)
    {
        Span<byte> value = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(value, term);
        _batch.Put(StateKeys.Applied.Span, value);
    }

    private async ValueTask<ReadOnlyMemory<byte>> PrepareAsync(LogEntry entry, CancellationToken cancellationToken)
    {
        ClientCommand command;
        try
        {
            command = ClientCommand.Decode(entry.Payload);
        }
        catch (FormatException)
        {
            _probes.Reachable("session.malformed-command");
            return _malformed;
        }

        if (ClientCommand.EntryKindOf(entry.Payload.Span) != entry.Kind)
        {
            return _malformed;
        }

        if (command.Kind == ClientCommandKind.Write)
        {
            return await WriteAsync(command, entry.Index, cancellationToken);
        }

        if (_sessions.Open(entry.Index, _batch))
        {
            _probes.Reachable("session.evicted");
        }

        return Encoded(ClientResult.SessionOpened(entry.Index));
    }

    private async ValueTask<ReadOnlyMemory<byte>> WriteAsync(ClientCommand command, ulong index, CancellationToken cancellationToken)
    {
        ClientSession? session = _sessions.Find(command.Session);
        if (session is null)
        {
            return _sessionExpired;
        }

        if (command.Request <= session.LastRequest)
        {
            _probes.Reachable("session.duplicate-request");
            byte[] lastResult = await SessionTable.ReadResultAsync(_tree, session, cancellationToken);
            _sessions.Touch(session, index, lastResult, _batch);
            return command.Request == session.LastRequest ? lastResult : _staleRequest;
        }

        byte[] result = await PrepareGraphAsync(command, cancellationToken);
        _sessions.Record(session, index, command.Request, result, _batch);
        return result;
    }

    private async ValueTask<byte[]> PrepareGraphAsync(ClientCommand write, CancellationToken cancellationToken)
    {
        GraphCommand command;
        try
        {
            command = GraphCommand.Decode(write.GraphCommand.Span, _graph.Names);
        }
        catch (FormatException)
        {
            _probes.Reachable("session.malformed-command");
            return _malformed;
        }

        return Encoded(ClientResult.Answered(await ChangeGraphAsync(command, write.IsUnbounded, cancellationToken)));
    }

    // An index that cannot take one of the values can never be completed.
    private async ValueTask ContinueIndexAsync(CancellationToken cancellationToken)
    {
        if (_graph.UnfinishedIndex?.Definition is { } index
            && !(await ChangeGraphAsync(new(new BuildIndex(index.Target, index.Key)), isUnbounded: false, cancellationToken)).IsApplied)
        {
            await ChangeGraphAsync(new(new DropIndex(index.Target, index.Key)), isUnbounded: false, cancellationToken);
        }
    }

    private async ValueTask<GraphOutcome> ChangeGraphAsync(GraphCommand command, bool isUnbounded, CancellationToken cancellationToken)
    {
        GraphOutcome outcome = await _graph.PrepareAsync(command, _entryBatch, cancellationToken, isUnbounded);
        LastChange = outcome.IsApplied ? new GraphChange(command, outcome) : null;
        return outcome;
    }

    private byte[] Encoded(ClientResult result)
    {
        _scratch.ResetWrittenCount();
        result.Encode(_scratch);
        return _scratch.WrittenSpan.ToArray();
    }
}
