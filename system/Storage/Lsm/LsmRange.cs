namespace SimGraph.Storage.Lsm;

/// <summary>The keys in [Start, End).</summary>
/// <param name="Start">First key; null for no lower bound.</param>
/// <param name="End">First key after the range; null for no upper bound.</param>
public readonly record struct LsmRange(ReadOnlyMemory<byte>? Start, ReadOnlyMemory<byte>? End)
{
    public static LsmRange All => default;

    /// <summary>All keys that begin with a prefix.</summary>
    public static LsmRange Prefix(ReadOnlyMemory<byte> prefix) => new(prefix, EndOfPrefix(prefix.Span));

    public bool Contains(ReadOnlySpan<byte> key) => !IsBefore(key) && !IsAfter(key);

    /// <summary>True if the key lies below the range.</summary>
    internal bool IsBefore(ReadOnlySpan<byte> key) => Start is { } start && key.SequenceCompareTo(start.Span) < 0;

    /// <summary>True if the key lies above the range.</summary>
    internal bool IsAfter(ReadOnlySpan<byte> key) => End is { } end && key.SequenceCompareTo(end.Span) >= 0;

    // Increments the prefix's last byte that is below 255 and drops the bytes after it. The casts are needed because a null array would
    // convert to empty memory.
    internal static ReadOnlyMemory<byte>? EndOfPrefix(ReadOnlySpan<byte> prefix)
    {
        int last = prefix.LastIndexOfAnyExcept((byte)255);
        if (last < 0)
        {
            return (ReadOnlyMemory<byte>?)null;
        }

        byte[] end = prefix[..(last + 1)].ToArray();
        end[last]++;
        return (ReadOnlyMemory<byte>?)new ReadOnlyMemory<byte>(end);
    }
}
