// Iterates over the tables of one level in turn, with one open at a time. The tables are in key order and share no key, so the result is in
// internal order.

using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Cursors;

/// <summary>A cursor over tables in key order. Must be released, because it holds the lease of a table.</summary>
internal sealed class LevelCursor(OpenTables openTables, LsmTable[] tables, bool fillCache) : EntryCursor, ILeaseHolder
{
    private int _index = -1;
    private EntryCursor? _inner;

    public void Release()
    {
        _inner = null;
        if (_index >= 0 && _index < tables.Length)
        {
            tables[_index].Return();
        }

        _index = -1;
    }

    public override async ValueTask SeekAsync(ReadOnlyMemory<byte> key, ulong sequence, CancellationToken cancellationToken)
    {
        // A table may reach the key only with the end of a range tombstone. The key's versions are then in the next table.
        for (int index = TreeVersion.FirstReaching(tables, key.Span); await EnterAsync(index, cancellationToken); index++)
        {
            await _inner!.SeekAsync(key, sequence, cancellationToken);
            if (_inner.IsValid)
            {
                break;
            }
        }

        ShowInner();
    }

    public override async ValueTask SeekToFirstAsync(CancellationToken cancellationToken)
    {
        if (await EnterAsync(0, cancellationToken))
        {
            await _inner!.SeekToFirstAsync(cancellationToken);
        }

        await ShowForwardAsync(cancellationToken);
    }

    public override async ValueTask SeekToLastAsync(CancellationToken cancellationToken)
    {
        if (await EnterAsync(tables.Length - 1, cancellationToken))
        {
            await _inner!.SeekToLastAsync(cancellationToken);
        }

        await ShowBackwardAsync(cancellationToken);
    }

    public override async ValueTask SeekBeforeAsync(ReadOnlyMemory<byte> key, CancellationToken cancellationToken)
    {
        int index = Math.Min(TreeVersion.FirstReaching(tables, key.Span), tables.Length - 1);
        if (await EnterAsync(index, cancellationToken))
        {
            await _inner!.SeekBeforeAsync(key, cancellationToken);
        }

        await ShowBackwardAsync(cancellationToken);
    }

    public override bool TryMoveNext()
    {
        // Entering the next table may have to wait, so it is left to MoveNextAsync. Until then the inner cursor stays past its end.
        if (!_inner!.IsValid || !_inner.TryMoveNext() || !_inner.IsValid)
        {
            return false;
        }

        ShowSame(_inner);
        return true;
    }

    public override bool TryMovePrevious()
    {
        if (!_inner!.IsValid || !_inner.TryMovePrevious() || !_inner.IsValid)
        {
            return false;
        }

        ShowSame(_inner);
        return true;
    }

    public override async ValueTask MoveNextAsync(CancellationToken cancellationToken)
    {
        if (_inner!.IsValid)
        {
            await _inner.MoveNextAsync(cancellationToken);
        }

        await ShowForwardAsync(cancellationToken);
    }

    public override async ValueTask MovePreviousAsync(CancellationToken cancellationToken)
    {
        if (_inner!.IsValid)
        {
            await _inner.MovePreviousAsync(cancellationToken);
        }

        await ShowBackwardAsync(cancellationToken);
    }

    private async ValueTask ShowForwardAsync(CancellationToken cancellationToken)
    {
        while (_inner is { IsValid: false })
        {
            if (await EnterAsync(_index + 1, cancellationToken))
            {
                await _inner!.SeekToFirstAsync(cancellationToken);
            }
        }

        ShowInner();
    }

    private async ValueTask ShowBackwardAsync(CancellationToken cancellationToken)
    {
        while (_inner is { IsValid: false })
        {
            if (await EnterAsync(_index - 1, cancellationToken))
            {
                await _inner!.SeekToLastAsync(cancellationToken);
            }
        }

        ShowInner();
    }

    private void ShowInner()
    {
        if (_inner is null)
        {
            ShowNothing();
        }
        else
        {
            ShowSame(_inner);
        }
    }

    private async ValueTask<bool> EnterAsync(int index, CancellationToken cancellationToken)
    {
        if (index == _index && _inner is not null)
        {
            return true;
        }

        ShowNothing();
        Release();
        if (index < 0 || index >= tables.Length)
        {
            return false;
        }

        TableReader? reader = await openTables.LeaseAsync(tables[index], cancellationToken);
        Runtime.Invariant.Check(reader is not null, "a version that is held keeps its tables");
        _index = index;
        _inner = reader.OpenCursor(fillCache);
        return true;
    }
}
