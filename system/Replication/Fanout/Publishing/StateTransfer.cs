using System.Buffers;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.StateMachine;
using SimGraph.Storage.Lsm;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>
/// Sends an entire state to one replica, one requested chunk at a time. Dispose it, or the tree keeps the data that it pins.
/// </summary>
internal sealed class StateTransfer(ReadOnlyMemory<byte> replica, ulong request, FrozenState state, int chunkBytes) : IAsyncDisposable
{
    private readonly ArrayBufferWriter<byte> _pairs = new();
    private LsmCursor? _cursor;
    private ulong _length;
    private ulong _hash;
    private uint _next;
    private byte[] _lastPayload = [];

    /// <summary>The number of the catch-up request that this transfer answers.</summary>
    public ulong Request => request;

    /// <summary>When a chunk was last requested.</summary>
    public TimeSpan AskedAt { get; set; }

    /// <summary>Whether the last chunk has been read.</summary>
    public bool IsComplete { get; private set; }

    public bool IsFor(ReadOnlySpan<byte> identity) => replica.Span.SequenceEqual(identity);

    /// <summary>The payload of the next chunk, or of the previous one for a retry. Null for any other number.</summary>
    public async Task<byte[]?> ReadAsync(uint number, CancellationToken cancellationToken)
    {
        if (_next > 0 && number == _next - 1)
        {
            return _lastPayload;
        }

        if (number != _next)
        {
            return null;
        }

        if (_cursor is null)
        {
            _cursor = state.OpenCursor();
            await _cursor.MoveToFirstAsync(cancellationToken);
        }
        else if (!_cursor.IsValid)
        {
            return null;
        }

        _pairs.ResetWrittenCount();
        await FrozenState.ReadChunkAsync(_cursor, _pairs, chunkBytes, cancellationToken);
        _hash = StagedState.NextHash(_hash, _pairs.WrittenSpan);
        _length += (ulong)_pairs.WrittenCount;
        bool isLast = IsComplete = !_cursor.IsValid;
        _lastPayload = new StateChunkMessage(
            request, state.Position, _next, isLast, isLast ? _length : 0, isLast ? _hash : 0, _pairs.WrittenMemory).Encode();
        _next++;
        return _lastPayload;
    }

    public async ValueTask DisposeAsync()
    {
        if (_cursor is { } cursor)
        {
            _cursor = null;
            await cursor.DisposeAsync();
        }

        state.Dispose();
    }
}
