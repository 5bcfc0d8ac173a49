// A data block in memory: decoded, immutable, and shared by all readers. Values are returned as slices of its array, which stays alive as
// long as a reader holds one. Positions are offsets into that array. The checksum has been verified, so damage is not expected here. Still,
// no length is trusted, and inconsistent data is reported as corruption, never as a program error.
// Source of the layout: prefix compression with restart points, as in LevelDB's table format.

using System.Buffers.Binary;

namespace SimGraph.Storage.Lsm.Tables;

/// <summary>The entries of one data block. Immutable.</summary>
internal sealed class TableBlock
{
    private readonly string _file;
    private readonly long _fileOffset;
    private readonly Action<LsmCorruptException>? _onDamage;

    /// <param name="file">Path of the table, for messages.</param>
    /// <param name="fileOffset">Offset of the block in the table, for messages.</param>
    /// <param name="array">Holds the payload; must not be changed afterwards.</param>
    /// <param name="start">Where the payload begins in the array.</param>
    /// <param name="length">Length of the payload.</param>
    /// <param name="onDamage">Called with damage in the block, before it is thrown.</param>
    /// <exception cref="LsmCorruptException">The restart points are invalid.</exception>
    public TableBlock(string file, long fileOffset, byte[] array, int start, int length, Action<LsmCorruptException>? onDamage = null)
    {
        _onDamage = onDamage;
        _file = file;
        _fileOffset = fileOffset;
        Array = array;
        Start = start;
        uint restarts = length < sizeof(uint) ? 0 : BinaryPrimitives.ReadUInt32LittleEndian(array.AsSpan(start + length - sizeof(uint)));
        if (restarts == 0 || restarts > (length / sizeof(uint)) - 1)
        {
            throw NewDamage("it has no room for its restart points");
        }

        RestartCount = (int)restarts;
        End = start + length - ((RestartCount + 1) * sizeof(uint));
        if (RestartAt(0) != start)
        {
            throw NewDamage("its first restart point is not its first entry");
        }
    }

    public byte[] Array { get; }

    /// <summary>Position of the first entry.</summary>
    public int Start { get; }

    /// <summary>Position just past the last entry.</summary>
    public int End { get; }

    public int RestartCount { get; }

    /// <summary>Position of the entry at a restart point.</summary>
    public int RestartAt(int restart)
    {
        uint offset = BinaryPrimitives.ReadUInt32LittleEndian(Array.AsSpan(End + (restart * sizeof(uint))));
        if (offset >= (uint)(End - Start))
        {
            throw NewDamage("a restart point lies outside the block");
        }

        return Start + (int)offset;
    }

    /// <summary>The last restart point whose position is below <paramref name="position"/>, which is above <see cref="Start"/>.</summary>
    public int RestartBefore(int position)
    {
        int low = 0;
        int high = RestartCount - 1;
        while (low < high)
        {
            int middle = (int)(((uint)low + (uint)high + 1) / 2);
            if (RestartAt(middle) < position)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }

    /// <summary>The last restart point whose version is before the given one in internal order; the first if none is.</summary>
    public int RestartBefore(ReadOnlySpan<byte> key, ulong sequence)
    {
        int low = 0;
        int high = RestartCount - 1;
        while (low < high)
        {
            int middle = (int)(((uint)low + (uint)high + 1) / 2);
            Read(RestartAt(middle), 0, out TableEntry entry);
            if (InternalOrder.Compare(Array.AsSpan(entry.KeyOffset, entry.Unshared), entry.Sequence, key, sequence) < 0)
            {
                low = middle;
            }
            else
            {
                high = middle - 1;
            }
        }

        return low;
    }

    /// <summary>Reads the entry at a position below <see cref="End"/>.</summary>
    /// <param name="position">Where the entry begins.</param>
    /// <param name="keyLengthBefore">Length of the previous key; 0 at a restart point.</param>
    /// <param name="entry">The decoded entry.</param>
    /// <exception cref="LsmCorruptException">There is no valid entry at the position.</exception>
    public void Read(int position, int keyLengthBefore, out TableEntry entry)
    {
        ReadOnlySpan<byte> source = Array.AsSpan(0, End);
        if (!Varint.TryRead32(source, ref position, out uint shared)
            || !Varint.TryRead32(source, ref position, out uint unshared)
            || !Varint.TryRead32(source, ref position, out uint value)
            || !Varint.TryRead64(source, ref position, out ulong sequence)
            || shared > (uint)keyLengthBefore
            || unshared > TableLimits.KeyBytesMax - shared
            || (ulong)unshared + (value >> 1) > (uint)(End - position)
            || ((value & 1) == (uint)EntryKind.Delete && value != 0))
        {
            throw NewDamage("an entry is invalid");
        }

        entry.Shared = (int)shared;
        entry.Unshared = (int)unshared;
        entry.KeyOffset = position;
        entry.ValueOffset = position + (int)unshared;
        entry.ValueLength = (int)(value >> 1);
        entry.Next = entry.ValueOffset + entry.ValueLength;
        entry.Kind = (EntryKind)(value & 1);
        entry.Sequence = sequence;
    }

    /// <summary>
    /// Finds the newest version of a key whose sequence is at most the given one. It does not reconstruct keys: it tracks how much of the
    /// target the preceding keys match, and an entry that shares more or fewer bytes than that with its predecessor needs no comparison.
    /// </summary>
    /// <param name="key">The key to find.</param>
    /// <param name="sequence">The highest visible sequence.</param>
    /// <param name="found">The version, if one is found.</param>
    /// <param name="atEnd">True if all entries precede the target, so that the next block may begin with a matching version.</param>
    public bool TryFind(ReadOnlySpan<byte> key, ulong sequence, out TableEntry found, out bool atEnd)
    {
        int position = RestartAt(RestartBefore(key, sequence));
        int matched = 0;
        int keyLength = 0;
        atEnd = false;
        while (position < End)
        {
            Read(position, keyLength, out found);
            position = found.Next;
            keyLength = found.Shared + found.Unshared;
            if (found.Shared > matched)
            {
                continue;
            }

            if (found.Shared < matched && found.Shared > 0)
            {
                return false;
            }

            ReadOnlySpan<byte> rest = Array.AsSpan(found.KeyOffset, found.Unshared);
            int order = OrderOf(rest, key[found.Shared..], out int common);
            matched = found.Shared + common;
            if (order > 0)
            {
                return false;
            }

            if (order == 0 && found.Sequence <= sequence)
            {
                return true;
            }
        }

        found = default;
        atEnd = true;
        return false;
    }

    /// <summary>Creates a corruption exception that gives this block's location.</summary>
    public LsmCorruptException NewDamage(string reason)
    {
        var damage = new LsmCorruptException(_file, _fileOffset, $"a data block: {reason}");
        _onDamage?.Invoke(damage);
        return damage;
    }

    private static int OrderOf(ReadOnlySpan<byte> entry, ReadOnlySpan<byte> target, out int common)
    {
        common = entry.CommonPrefixLength(target);
        return common == entry.Length ? (common == target.Length ? 0 : -1) : common == target.Length ? 1 : entry[common] - target[common];
    }
}
