// Turns versions into the user's view: for each key, the newest version visible at the sequence, unless it is a delete or a range tombstone
// hides it.
//
// Forward, that is the first visible version of a key; the walk stays on it and skips the key's remaining versions on the next move.
// Backward, a key's versions arrive oldest first, so the result is known only when the next key begins: the candidate is copied, and the
// merge is left on that next key.
//
// Each step is examined only once, and all intermediate state is kept in fields, so the walk can stop at any step that needs the disk and
// resume from there.

namespace SimGraph.Storage.Lsm.Cursors;

/// <summary>Walks a merge at a sequence. One owner.</summary>
internal sealed class VisibleWalk(MergingCursor merge, RangeTombstoneSet tombstones, ulong sequence, LsmRange range)
{
    private readonly ByteBuffer _key = new();
    private readonly ByteBuffer _value = new();
    private readonly ByteBuffer _groupKey = new();
    private bool _backward;
    private bool _moveDue;
    private bool _hasKey;
    private bool _hasGroup;
    private bool _groupFound;
    private bool _groupLives;

    /// <summary>True if the walk is positioned on a key.</summary>
    public bool IsValid { get; private set; }

    public bool IsBackward => _backward;

    /// <summary>The current key; valid until the next move.</summary>
    public ReadOnlyMemory<byte> Key => _key.Memory;

    /// <summary>The current value; valid until the next move.</summary>
    public ReadOnlyMemory<byte> Value => _backward ? _value.Memory : merge.Current.Value;

    /// <summary>Starts the walk after a seek of the merge; the merge's current version has not been examined yet.</summary>
    public void Begin(bool backward)
    {
        _backward = backward;
        _moveDue = false;
        _hasKey = false;
        _hasGroup = false;
        IsValid = false;
    }

    /// <summary>
    /// Advances to the next visible key or the end, and returns true. Returns false if the disk is needed: call <see cref="MoveAsync"/> and
    /// then retry.
    /// </summary>
    public bool TryRun()
    {
        IsValid = false;
        while (true)
        {
            if (_moveDue)
            {
                if (!merge.TryMove())
                {
                    return false;
                }

                _moveDue = false;
            }

            if (_backward ? ExamineBackward() : ExamineForward())
            {
                return true;
            }

            _moveDue = true;
        }
    }

    public async ValueTask MoveAsync(CancellationToken cancellationToken)
    {
        await merge.MoveAsync(cancellationToken);
        _moveDue = false;
    }

    private bool ExamineForward()
    {
        if (!merge.IsValid)
        {
            return true;
        }

        EntryCursor version = merge.Current;
        ReadOnlySpan<byte> key = version.Key;
        if (_hasKey && key.SequenceEqual(_key.Span))
        {
            return false;
        }

        if (range.IsAfter(key))
        {
            return true;
        }

        if (version.Sequence > sequence)
        {
            return false;
        }

        _key.Set(key);
        _hasKey = true;
        if (version.Kind == EntryKind.Delete || IsHidden(key, version.Sequence))
        {
            return false;
        }

        IsValid = true;
        _moveDue = true;
        return true;
    }

    private bool ExamineBackward()
    {
        bool atEnd = !merge.IsValid;
        if (_hasGroup && (atEnd || !merge.Current.Key.SequenceEqual(_groupKey.Span)))
        {
            _hasGroup = false;
            if (_groupFound && _groupLives)
            {
                _key.Set(_groupKey.Span);
                IsValid = true;
                _moveDue = false;
                return true;
            }
        }

        if (atEnd)
        {
            return true;
        }

        EntryCursor version = merge.Current;
        if (!_hasGroup)
        {
            if (range.IsBefore(version.Key))
            {
                return true;
            }

            _hasGroup = true;
            _groupFound = false;
            _groupKey.Set(version.Key);
        }

        if (version.Sequence <= sequence)
        {
            _groupFound = true;
            _groupLives = version.Kind == EntryKind.Put && !IsHidden(version.Key, version.Sequence);
            if (_groupLives)
            {
                _value.Set(version.Value.Span);
            }
        }

        return false;
    }

    private bool IsHidden(ReadOnlySpan<byte> key, ulong own) =>
        tombstones.Count > 0 && tombstones.HighestCovering(key, sequence) > own;
}
