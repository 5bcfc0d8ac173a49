// The common interface for iterating over memtables, tables and merges of them. Order: keys ascending as unsigned bytes, and within a key
// the newest version (the highest sequence) first. The current entry is held in fields of this class, so that reading it needs no virtual
// call: a merge of many cursors compares keys constantly.
// Concurrency: one owner, one call at a time. The current entry is valid until the next move.

namespace SimGraph.Storage.Lsm;

/// <summary>A position among versions in internal order. Not positioned until the first seek.</summary>
internal abstract class EntryCursor
{
    private byte[] _keyArray = [];
    private int _keyOffset;
    private int _keyLength;
    private byte[] _valueArray = [];
    private int _valueOffset;
    private int _valueLength;

    /// <summary>False before the first seek, and when moved beyond either end.</summary>
    public bool IsValid { get; private set; }

    public ReadOnlySpan<byte> Key => new(_keyArray, _keyOffset, _keyLength);

    /// <summary>The same bytes as <see cref="Key"/>.</summary>
    public ReadOnlyMemory<byte> KeyMemory => new(_keyArray, _keyOffset, _keyLength);

    /// <summary>Sequence number of the batch that made the version.</summary>
    public ulong Sequence { get; private set; }

    public EntryKind Kind { get; private set; }

    /// <summary>Value of a put; empty for a delete.</summary>
    public ReadOnlyMemory<byte> Value => new(_valueArray, _valueOffset, _valueLength);

    /// <summary>
    /// Moves to the first version at or after (key, sequence) in internal order; <see cref="ulong.MaxValue"/> means the newest.
    /// </summary>
    public abstract ValueTask SeekAsync(ReadOnlyMemory<byte> key, ulong sequence, CancellationToken cancellationToken);

    public abstract ValueTask SeekToFirstAsync(CancellationToken cancellationToken);

    public abstract ValueTask SeekToLastAsync(CancellationToken cancellationToken);

    /// <summary>Moves to the last version whose key is below <paramref name="key"/>.</summary>
    public abstract ValueTask SeekBeforeAsync(ReadOnlyMemory<byte> key, CancellationToken cancellationToken);

    /// <summary>
    /// Moves to the next version without waiting. Returns true if it moved; <see cref="IsValid"/> then indicates whether there is a
    /// version. Returns false and changes nothing if the next version is not in memory: call <see cref="MoveNextAsync"/>. The cursor must
    /// be valid.
    /// </summary>
    public abstract bool TryMoveNext();

    /// <summary>Like <see cref="TryMoveNext"/>, but moves towards the first version.</summary>
    public abstract bool TryMovePrevious();

    /// <summary>Moves to the next version, reading it if necessary. The cursor must be valid.</summary>
    public abstract ValueTask MoveNextAsync(CancellationToken cancellationToken);

    /// <summary>Moves to the previous version, reading it if necessary. The cursor must be valid.</summary>
    public abstract ValueTask MovePreviousAsync(CancellationToken cancellationToken);

    /// <summary>Sets the current entry.</summary>
    protected void Show(
        byte[] keyArray, int keyOffset, int keyLength, ulong sequence, EntryKind kind, byte[] valueArray, int valueOffset, int valueLength)
    {
        // References are stored only when they change, because storing one costs far more than comparing.
        if (!ReferenceEquals(_keyArray, keyArray))
        {
            _keyArray = keyArray;
        }

        if (!ReferenceEquals(_valueArray, valueArray))
        {
            _valueArray = valueArray;
        }

        _keyOffset = keyOffset;
        _keyLength = keyLength;
        _valueOffset = valueOffset;
        _valueLength = valueLength;
        Sequence = sequence;
        Kind = kind;
        IsValid = true;
    }

    /// <summary>Sets the current entry to that of another cursor.</summary>
    protected void ShowSame(EntryCursor other) => Show(
        other._keyArray, other._keyOffset, other._keyLength, other.Sequence, other.Kind, other._valueArray, other._valueOffset,
        other._valueLength);

    /// <summary>Clears the current entry and makes the cursor invalid.</summary>
    protected void ShowNothing()
    {
        _keyArray = [];
        _valueArray = [];
        _keyOffset = _keyLength = _valueOffset = _valueLength = 0;
        Sequence = 0;
        Kind = EntryKind.Delete;
        IsValid = false;
    }
}
