// An incoming snapshot is written to separate tables as it arrives, so memory stays bounded and the current state is untouched. Only when
// it is complete, and the consensus core accepts it, does a single edit of the tree replace the current state with it.

using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.StateMachine;

/// <summary>A received state that is not in use yet. One owner at a time; ends by being installed or abandoned.</summary>
internal sealed class StagedState(LogPosition position, LsmReplacement replacement, long bytesMax)
{
    private long _length;

    /// <summary>The last entry that the state includes.</summary>
    public LogPosition Position => position;

    /// <summary>Bytes received so far.</summary>
    public long Length => _length;

    /// <summary>Chained hash of the received chunks: each chunk is hashed with the previous hash as the seed.</summary>
    public ulong Hash { get; private set; }

    /// <summary>True once <see cref="CompleteAsync"/> has verified the state.</summary>
    public bool IsComplete { get; private set; }

    internal LsmReplacement Replacement => replacement;

    /// <summary>Adds the pairs of a chunk.</summary>
    /// <exception cref="FormatException">The chunk is empty, malformed or out of order, or the state is too large.</exception>
    public async ValueTask AddAsync(ReadOnlyMemory<byte> chunk, CancellationToken cancellationToken)
    {
        _length += chunk.Length;
        if (chunk.IsEmpty || _length > bytesMax || IsComplete)
        {
            throw new FormatException($"a chunk of {chunk.Length} bytes, {_length} bytes in all, where {bytesMax} are allowed");
        }

        Hash = NextHash(Hash, chunk.Span);
        ReadOnlyMemory<byte> rest = chunk;
        while (!rest.IsEmpty)
        {
            (int key, int value) = ReadHead(rest.Span);
            await replacement.AddAsync(
                rest.Slice(FrozenState.PairHeadBytes, key), rest.Slice(FrozenState.PairHeadBytes + key, value), cancellationToken);
            rest = rest[(FrozenState.PairHeadBytes + key + value)..];
        }
    }

    /// <summary>Verifies the length and the hash, and makes the state durable.</summary>
    /// <exception cref="FormatException">The received data does not match the data that was sent.</exception>
    public async Task CompleteAsync(ulong length, ulong hash, CancellationToken cancellationToken)
    {
        if ((ulong)_length != length || Hash != hash)
        {
            throw new FormatException($"the state at {position} arrived as {_length} bytes, and not as the {length} bytes that were sent");
        }

        await replacement.FinishAsync(cancellationToken);
        IsComplete = true;
    }

    /// <summary>Discards the state. Idempotent.</summary>
    public async Task AbandonAsync() => await replacement.AbandonAsync();

    public static async Task AbandonAllAsync(IEnumerable<StagedState?> states)
    {
        foreach (StagedState state in states.OfType<StagedState>())
        {
            await state.AbandonAsync();
        }
    }

    /// <summary>Extends a chained hash by one chunk.</summary>
    public static ulong NextHash(ulong before, ReadOnlySpan<byte> chunk) => XxHash3.HashToUInt64(chunk, unchecked((long)before));

    /// <summary>The key and value lengths of the next pair.</summary>
    /// <exception cref="FormatException">The pair does not fit into the rest of its chunk.</exception>
    public static (int Key, int Value) ReadHead(ReadOnlySpan<byte> rest)
    {
        if (rest.Length >= FrozenState.PairHeadBytes)
        {
            uint key = BinaryPrimitives.ReadUInt32LittleEndian(rest);
            uint value = BinaryPrimitives.ReadUInt32LittleEndian(rest[sizeof(uint)..]);
            if ((long)key + value <= rest.Length - FrozenState.PairHeadBytes)
            {
                return ((int)key, (int)value);
            }
        }

        throw new FormatException($"a pair of the state extends past its chunk, of which {rest.Length} bytes are left");
    }
}
