// A user-level cursor over keys and values. It stays consistent at one sequence despite concurrent writes, flushes and compactions, because
// it holds the memtables and the version from the moment it was opened.
//
// Concurrency: one owner, one call at a time. Stopping the tree waits for a call that is reading the disk; later calls fail.

using SimGraph.Storage.Lsm.Cursors;
using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Tree;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm;

/// <summary>
/// Iterates over the keys of a range in either direction. Must be disposed, because it prevents files from being deleted. Not thread-safe.
/// </summary>
public sealed class LsmCursor : IAsyncDisposable
{
    private readonly TreeCore _core;
    private readonly OpenTables _openTables;
    private readonly OperationGate _operations;
    private readonly TreeState _state;
    private readonly LsmRange _range;
    private readonly SourceSet _sources = new();
    private MergingCursor? _merge;
    private VisibleWalk? _walk;
    private bool _disposed;

    internal LsmCursor(TreeCore core, OpenTables openTables, OperationGate operations, TreeState held, ulong sequence, LsmRange range)
    {
        _core = core;
        _openTables = openTables;
        _operations = operations;
        _state = held;
        _range = range;
        Sequence = sequence;
    }

    /// <summary>The cursor sees the batches applied up to this sequence.</summary>
    public ulong Sequence { get; }

    /// <summary>False before the first seek, beyond either end, and while a move waits.</summary>
    public bool IsValid => _walk is { IsValid: true };

    /// <summary>The current key; valid until the next move.</summary>
    public ReadOnlyMemory<byte> Key => Present().Key;

    /// <summary>The current value; valid until the next move.</summary>
    public ReadOnlyMemory<byte> Value => Present().Value;

    /// <summary>Moves to the first key of the range.</summary>
    /// <exception cref="LsmClosedException">The tree is stopped.</exception>
    /// <exception cref="LsmCorruptException">A table is damaged.</exception>
    public async ValueTask MoveToFirstAsync(CancellationToken cancellationToken) =>
        await SeekForwardAsync(_range.Start, 0, cancellationToken);

    /// <summary>Moves to the last key of the range.</summary>
    public async ValueTask MoveToLastAsync(CancellationToken cancellationToken) => await SeekBackAsync(_range.End, cancellationToken);

    /// <summary>Moves to the first key of the range that is not below <paramref name="key"/>.</summary>
    public async ValueTask SeekAsync(ReadOnlyMemory<byte> key, CancellationToken cancellationToken) =>
        await SeekForwardAsync(_range.IsBefore(key.Span) ? _range.Start : key, 0, cancellationToken);

    /// <summary>Moves to the last key of the range that is not above <paramref name="key"/>.</summary>
    public async ValueTask SeekBackwardAsync(ReadOnlyMemory<byte> key, CancellationToken cancellationToken)
    {
        if (_range.IsAfter(key.Span))
        {
            await SeekBackAsync(_range.End, cancellationToken);
            return;
        }

        // The key's immediate successor: the key followed by a zero byte.
        byte[] successor = new byte[key.Length + 1];
        key.CopyTo(successor);
        await SeekBackAsync(successor, cancellationToken);
    }

    /// <summary>
    /// Moves to the next key without waiting. Returns true if it moved; <see cref="IsValid"/> then indicates whether there is a key.
    /// Returns false if the disk is needed or the direction changes: call <see cref="MoveNextAsync"/>. The cursor must be on a key.
    /// </summary>
    public bool TryMoveNext()
    {
        VisibleWalk walk = Present();
        return !walk.IsBackward && !_core.IsClosed && walk.TryRun();
    }

    /// <summary>Like <see cref="TryMoveNext"/>, but moves towards the first key.</summary>
    public bool TryMovePrevious()
    {
        VisibleWalk walk = Present();
        return walk.IsBackward && !_core.IsClosed && walk.TryRun();
    }

    /// <summary>Moves to the next key. The cursor must be on a key, or <see cref="TryMoveNext"/> must have returned false.</summary>
    public async ValueTask MoveNextAsync(CancellationToken cancellationToken)
    {
        VisibleWalk walk = Begun();
        if (walk.IsBackward)
        {
            // Seek past all versions of the current key; no version has sequence 0.
            await SeekForwardAsync(walk.Key.ToArray(), 1, cancellationToken);
            return;
        }

        if (_core.IsClosed || !walk.TryRun())
        {
            await RunAsync(walk, cancellationToken);
        }
    }

    /// <summary>
    /// Moves to the previous key. The cursor must be on a key, or <see cref="TryMovePrevious"/> must have returned false.
    /// </summary>
    public async ValueTask MovePreviousAsync(CancellationToken cancellationToken)
    {
        VisibleWalk walk = Begun();
        if (!walk.IsBackward)
        {
            await SeekBackAsync(walk.Key.ToArray(), cancellationToken);
            return;
        }

        if (_core.IsClosed || !walk.TryRun())
        {
            await RunAsync(walk, cancellationToken);
        }
    }

    public ValueTask DisposeAsync()
    {
        if (!_disposed)
        {
            _disposed = true;
            _sources.Release();
            _walk = null;
            _core.Release(_state.Version);
        }

        return ValueTask.CompletedTask;
    }

    private VisibleWalk Present()
    {
        VisibleWalk walk = Begun();
        return walk.IsValid ? walk : throw new InvalidOperationException("the cursor is positioned on no key");
    }

    private VisibleWalk Begun()
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        return _walk ?? throw new InvalidOperationException("the cursor has not been moved to a key yet");
    }

    // If skipKey is 1, seeks to the first key above the given one; if it is 0, to the first key not below it.
    private async ValueTask SeekForwardAsync(ReadOnlyMemory<byte>? key, int skipKey, CancellationToken cancellationToken)
    {
        Enter();
        try
        {
            VisibleWalk walk = _walk ?? await OpenAsync(cancellationToken);
            if (key is { } from)
            {
                await _merge!.SeekAsync(from, skipKey == 0 ? ulong.MaxValue : 0, cancellationToken);
            }
            else
            {
                await _merge!.SeekToFirstAsync(cancellationToken);
            }

            walk.Begin(backward: false);
            while (!walk.TryRun())
            {
                await walk.MoveAsync(cancellationToken);
            }
        }
        finally
        {
            _operations.Exit();
        }
    }

    private async ValueTask SeekBackAsync(ReadOnlyMemory<byte>? before, CancellationToken cancellationToken)
    {
        Enter();
        try
        {
            VisibleWalk walk = _walk ?? await OpenAsync(cancellationToken);
            if (before is { } key)
            {
                await _merge!.SeekBeforeAsync(key, cancellationToken);
            }
            else
            {
                await _merge!.SeekToLastAsync(cancellationToken);
            }

            walk.Begin(backward: true);
            while (!walk.TryRun())
            {
                await walk.MoveAsync(cancellationToken);
            }
        }
        finally
        {
            _operations.Exit();
        }
    }

    private async ValueTask RunAsync(VisibleWalk walk, CancellationToken cancellationToken)
    {
        Enter();
        try
        {
            do
            {
                await walk.MoveAsync(cancellationToken);
            }
            while (!walk.TryRun());
        }
        finally
        {
            _operations.Exit();
        }
    }

    private void Enter()
    {
        ObjectDisposedException.ThrowIf(_disposed, this);
        if (!_operations.TryEnter())
        {
            throw new LsmClosedException(_core.Options.Folder);
        }
    }

    // Opens only the tables that may hold keys in the range.
    private async ValueTask<VisibleWalk> OpenAsync(CancellationToken cancellationToken)
    {
        _sources.Add(_state.Active);
        foreach (Memtable memtable in _state.Immutable)
        {
            _sources.Add(memtable);
        }

        LsmTable[][] levels = _state.Version.Levels;
        foreach (LsmTable table in levels[0])
        {
            if (IsInRange(table))
            {
                await _sources.AddTableAsync(_openTables, table, fillCache: true, cancellationToken);
            }
        }

        for (int level = 1; level < levels.Length; level++)
        {
            await _sources.AddLevelAsync(_openTables, SliceOf(levels[level]), fillCache: true, cancellationToken);
        }

        _sources.Complete();
        _merge = new MergingCursor(_sources.Cursors);
        _walk = new VisibleWalk(_merge, _sources.Tombstones, Sequence, _range);
        return _walk;
    }

    private bool IsInRange(LsmTable table) =>
        !_range.IsBefore(table.Summary.LargestKey.Span) && !_range.IsAfter(table.Summary.SmallestKey.Span);

    private LsmTable[] SliceOf(LsmTable[] tables)
    {
        int first = _range.Start is { } start ? TreeVersion.FirstReaching(tables, start.Span) : 0;
        int end = first;
        while (end < tables.Length && !_range.IsAfter(tables[end].Summary.SmallestKey.Span))
        {
            end++;
        }

        return first == 0 && end == tables.Length ? tables : tables[first..end];
    }
}
