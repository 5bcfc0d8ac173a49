// The state shared by all parts of a tree: the current memtables and version, the sequences, the snapshots, the change signal, and whether
// the tree has stopped or failed.
//
// Concurrency: State and the sequences are read without locks. State, the snapshots and the version references change under one lock, whose
// holder makes no outside calls and takes no other lock. A second lock, always taken before the first, makes writes and rotations mutually
// exclusive.
//
// A reader without a snapshot gets a consistent state and sequence by reading the state, then the sequence, then the state again. If the
// state is unchanged, it held everything up to that sequence when the sequence was read, and no compaction has dropped a version that the
// reader can see.

using Microsoft.Extensions.Logging;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>Shared state of a tree. Thread-safe.</summary>
internal sealed partial class TreeCore
{
    /// <summary>
    /// Adding a range tombstone costs time in proportion to their number, so a memtable is closed early when it has many.
    /// </summary>
    private const int RangeTombstonesMax = 1024;

    private readonly object _gate = new();
    private readonly object _writeGate = new();
    private readonly SortedDictionary<ulong, int> _snapshots = [];

    [LongLived(RetentionReason.Data)]
    private readonly Queue<LsmTable> _unused = new();

    private TreeState _state;
    private Stack<IDisposable>? _leases;
    private ulong _lastSequence;
    private ulong _durableSequence;
    private ulong _replacedAt;
    private long _nextNumber;
    private LsmException? _failure;
    private string? _flushTrouble;
    private string? _compactionTrouble;
    private bool _closed;

    public TreeCore(IPlatform platform, LsmOptions options, ILogger logger, RecoveredManifest recovered)
    {
        Platform = platform;
        Options = options;
        Logger = logger;
        _state = new TreeState(new Memtable(), [], recovered.Version);
        Hold(recovered.Version);
        _lastSequence = _durableSequence = recovered.DurableSequence;
        _nextNumber = (long)recovered.NextNumber;
        Counters = new TreeCounters();
        Deletions = new FileDeletions(this);
    }

    public IPlatform Platform { get; }

    public LsmOptions Options { get; }

    public ILogger Logger { get; }

    public TreeCounters Counters { get; }

    public FileDeletions Deletions { get; }

    /// <summary>Held while the folder is flushed.</summary>
    public AsyncLock FolderTurn { get; } = new();

    /// <summary>Raised after each change of state, failure or stop.</summary>
    public ChangeSignal Changes { get; } = new();

    /// <summary>Set after each write, new version or released snapshot that may have left garbage in the tables.</summary>
    public AsyncSignal ContentChanged { get; } = new();

    public TreeState State => Volatile.Read(ref _state);

    /// <summary>Sequence of the last batch that is visible.</summary>
    public ulong LastSequence => Volatile.Read(ref _lastSequence);

    /// <summary>The tables hold all batches up to this sequence.</summary>
    public ulong DurableSequence => Volatile.Read(ref _durableSequence);

    /// <summary>Sequence of the last replacement of the entire content, which invalidates earlier snapshots; 0 if there was none.</summary>
    public ulong ReplacedAt => Volatile.Read(ref _replacedAt);

    public bool IsClosed => Volatile.Read(ref _closed);

    /// <summary>The failure that makes the tree refuse writes; null while the tree is healthy.</summary>
    public LsmException? Failure => Volatile.Read(ref _failure);

    /// <summary>The first unused file number.</summary>
    public ulong NextNumber => (ulong)Interlocked.Read(ref _nextNumber);

    /// <summary>Allocates a file number that is never reused, even after a restart.</summary>
    public ulong TakeNumber() => (ulong)(Interlocked.Increment(ref _nextNumber) - 1);

    public void ThrowIfClosed()
    {
        if (IsClosed)
        {
            throw new LsmClosedException(Options.Folder);
        }
    }

    public void ThrowIfNotWritable()
    {
        ThrowIfClosed();
        if (Failure is { } failure)
        {
            throw new LsmFailedException(failure.Message, failure.InnerException);
        }
    }

    /// <summary>Makes the tree refuse further calls. Idempotent.</summary>
    public void Close()
    {
        Volatile.Write(ref _closed, true);
        Changes.Raise();
    }

    /// <summary>
    /// Makes room for a batch of this size, closing the active memtable if necessary. Returns null on success, otherwise the reason why
    /// there is no room.
    /// </summary>
    public string? TryMakeRoom(long batchBytes)
    {
        TreeState state = State;
        if (!NeedsRotation(state.Active, batchBytes))
        {
            return null;
        }

        lock (_writeGate)
        {
            state = State;
            if (!NeedsRotation(state.Active, batchBytes))
            {
                return null;
            }

            if (WhyLevelZeroIsFull() is { } reason)
            {
                return reason;
            }

            if (state.Immutable.Length >= Options.ImmutableMemtablesMax)
            {
                return $"{state.Immutable.Length} memtables wait for their flush{Because(Volatile.Read(ref _flushTrouble))}";
            }

            Rotate();
        }

        Changes.Raise();
        return null;
    }

    /// <summary>Null if level 0 has room for another flush.</summary>
    public string? WhyLevelZeroIsFull() => State.Version is var version && version.CountFlushes() >= Options.LevelZeroStallTables
        ? $"{version.Levels[0].Length} tables of level 0 wait for compaction{Because(Volatile.Read(ref _compactionTrouble))}"
        : null;

    /// <summary>
    /// Closes the active memtable if it holds data that must be flushed to reach the sequence, and there is room for another closed
    /// memtable.
    /// </summary>
    public void RotateFor(ulong sequence)
    {
        lock (_writeGate)
        {
            TreeState state = State;
            ulong first = state.Immutable.Length > 0 ? state.Immutable[0].LastSequence : DurableSequence;
            if (first >= sequence || state.Active.LastSequence == 0 || state.Immutable.Length >= Options.ImmutableMemtablesMax)
            {
                return;
            }

            Rotate();
        }

        Changes.Raise();
    }

    /// <summary>Inserts a batch and makes it visible atomically. One caller at a time.</summary>
    public void Insert(WriteBatch batch, ulong sequence)
    {
        lock (_writeGate)
        {
            State.Active.Apply(batch, sequence);
            Volatile.Write(ref _lastSequence, sequence);
        }

        ContentChanged.Set();
    }

    /// <summary>Returns a consistent state and sequence.</summary>
    public TreeState ReadState(out ulong sequence)
    {
        while (true)
        {
            TreeState state = State;
            sequence = LastSequence;
            if (ReferenceEquals(state, State))
            {
                return state;
            }
        }
    }

    /// <summary>Returns a consistent state and sequence, and holds the state's version; the caller must release it.</summary>
    public TreeState HoldState(out ulong sequence)
    {
        lock (_gate)
        {
            sequence = LastSequence;
            Hold(_state.Version);
            if (StopObserver.Current?.BeginLease("a version of a tree") is { } lease)
            {
                (_leases ??= []).Push(lease);
            }

            return _state;
        }
    }

    /// <summary>Releases a held version.</summary>
    public void Release(TreeVersion version)
    {
        lock (_gate)
        {
            ReleaseLocked(version);
            if (_leases is { Count: > 0 })
            {
                _leases.Pop().Dispose();
            }
        }

        Changes.Raise();
    }

    /// <summary>Installs a version that is durable in the manifest, and drops the flushed memtable, if one is given.</summary>
    public void Publish(TreeVersion version, Memtable? flushed, ulong durableSequence)
    {
        lock (_gate)
        {
            TreeState before = _state;
            Memtable[] immutable = flushed is null ? before.Immutable
                : [.. before.Immutable.Where(memtable => !ReferenceEquals(memtable, flushed))];
            Hold(version);
            Volatile.Write(ref _state, new TreeState(before.Active, immutable, version));
            Volatile.Write(ref _durableSequence, durableSequence);
            ReleaseLocked(before.Version);
        }

        ContentChanged.Set();
        Changes.Raise();
    }

    /// <summary>Installs a version that is durable in the manifest and has the tables of one further batch.</summary>
    public void PublishBatch(TreeVersion version, ulong sequence)
    {
        lock (_gate)
        {
            TreeState before = _state;
            Invariant.Check(_durableSequence == _lastSequence, "no memtable is older than a table of level 0");
            Hold(version);

            // The state comes first, because the old state would lack the batch at the new sequence.
            Volatile.Write(ref _state, before with { Version = version });
            Volatile.Write(ref _lastSequence, sequence);
            Volatile.Write(ref _durableSequence, sequence);
            ReleaseLocked(before.Version);
        }

        ContentChanged.Set();
        Changes.Raise();
    }

    /// <summary>Installs a version that is durable in the manifest and replaces the entire content.</summary>
    public void PublishReplaced(TreeVersion version, ulong sequence)
    {
        lock (_writeGate)
        {
            lock (_gate)
            {
                TreeState before = _state;
                Hold(version);

                // Publish the sequence before the state: the old state is fully visible at the new sequence, but the new state would appear
                // empty at the old one.
                Volatile.Write(ref _lastSequence, sequence);
                Volatile.Write(ref _durableSequence, sequence);
                Volatile.Write(ref _replacedAt, sequence);
                Volatile.Write(ref _state, new TreeState(new Memtable(), [], version));
                ReleaseLocked(before.Version);
            }
        }

        Changes.Raise();
    }

    /// <summary>Takes a table that no version refers to any more.</summary>
    public bool TryTakeUnused(out LsmTable? table)
    {
        lock (_gate)
        {
            return _unused.TryDequeue(out table);
        }
    }

    /// <summary>Requeues an unused table that is still being read.</summary>
    public void PutBackUnused(LsmTable table)
    {
        lock (_gate)
        {
            _unused.Enqueue(table);
        }
    }

    public int UnusedCount()
    {
        lock (_gate)
        {
            return _unused.Count;
        }
    }

    private static string Because(string? trouble) => trouble is null ? string.Empty : $" ({trouble})";

    private bool NeedsRotation(Memtable active, long batchBytes) =>
        active.LastSequence > 0
        && (active.Bytes + batchBytes > Options.MemtableBytes
            || active.Tombstones.Count >= RangeTombstonesMax
            || (active.Bytes > Options.MemtableBytes / 4 && Platform.Probes.Buggify("lsm.rotate-early")));

    // Called under the write lock, so no insert is in progress.
    private void Rotate()
    {
        lock (_gate)
        {
            Volatile.Write(ref _state, new TreeState(new Memtable(), [_state.Active, .. _state.Immutable], _state.Version));
        }
    }

    private void Hold(TreeVersion version)
    {
        if (version.References++ > 0)
        {
            return;
        }

        foreach (LsmTable[] level in version.Levels)
        {
            foreach (LsmTable table in level)
            {
                table.Versions++;
            }
        }
    }

    private void ReleaseLocked(TreeVersion version)
    {
        if (--version.References > 0)
        {
            return;
        }

        foreach (LsmTable[] level in version.Levels)
        {
            foreach (LsmTable table in level)
            {
                if (--table.Versions == 0)
                {
                    _unused.Enqueue(table);
                }
            }
        }
    }
}
