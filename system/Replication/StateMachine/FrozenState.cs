// The state as of one log entry, for a follower that needs a snapshot. It pins a sequence number of the tree, so freezing is free and
// writes continue while it is read.
//
// Chunk: pairs in ascending order of their keys; each is the length of the key u32, the length of the value u32, the key, the value. A
// pair is never split.

using System.Buffers;
using System.Buffers.Binary;
using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.StateMachine;

/// <summary>A snapshot of the state, to be streamed. Dispose it, or the tree keeps the data that it pins.</summary>
internal sealed class FrozenState(LogPosition position, Membership? membership, LsmTree tree, LsmSnapshot pinned) : IDisposable
{
    /// <summary>Bytes of a pair before its key.</summary>
    public const int PairHeadBytes = 2 * sizeof(uint);

    /// <summary>The last entry that the state includes.</summary>
    public LogPosition Position => position;

    /// <summary>The membership at that position; null if none was applied.</summary>
    public Membership? Membership => membership;

    public LsmCursor OpenCursor() => tree.OpenCursor(LsmRange.All, pinned);

    /// <summary>
    /// Copies pairs from the cursor to the buffer until the next one would exceed the given size or all are read; always at least one pair,
    /// if any is left.
    /// </summary>
    public static async ValueTask ReadChunkAsync(
        LsmCursor cursor, ArrayBufferWriter<byte> into, int bytes, CancellationToken cancellationToken)
    {
        while (cursor.IsValid)
        {
            int length = PairHeadBytes + cursor.Key.Length + cursor.Value.Length;
            if (into.WrittenCount > 0 && into.WrittenCount + length > bytes)
            {
                return;
            }

            Append(cursor, into, length);
            await cursor.MoveNextAsync(cancellationToken);
        }
    }

    public void Dispose() => pinned.Dispose();

    private static void Append(LsmCursor cursor, ArrayBufferWriter<byte> into, int length)
    {
        Span<byte> target = into.GetSpan(length);
        ReadOnlySpan<byte> key = cursor.Key.Span;
        ReadOnlySpan<byte> value = cursor.Value.Span;
        BinaryPrimitives.WriteUInt32LittleEndian(target, (uint)key.Length);
        BinaryPrimitives.WriteUInt32LittleEndian(target[sizeof(uint)..], (uint)value.Length);
        key.CopyTo(target[PairHeadBytes..]);
        value.CopyTo(target[(PairHeadBytes + key.Length)..]);
        into.Advance(length);
    }
}
