// Splits a byte stream into frames. Fault model: the stream may end or fail anywhere, deliver any number of bytes at a time, and contain
// garbage. Memory grows with the bytes received, never with the length that a frame claims, unless the owner opts for that.

using System.Buffers.Binary;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;

namespace SimGraph.Replication.Wire;

/// <summary>Reads frames from a connection; one read may yield several. Not thread-safe.</summary>
internal sealed class FrameReader
{
    private const int InitialCapacity = 512;
    private const int RetainedCapacityMax = 512 * 1024;

    // While reads fill the buffer it grows up to this size, so that many small frames take few reads.
    private const int BatchCapacityMax = 64 * 1024;

    private readonly IConnection _connection;
    private readonly IFallibleConnection? _fallible;
    private byte[] _buffer = new byte[InitialCapacity];
    private int _start;
    private int _end;

    public FrameReader(IConnection connection, int payloadMax)
    {
        _connection = connection;
        _fallible = connection as IFallibleConnection;
        PayloadMax = payloadMax;
    }

    /// <summary>Largest payload accepted from here on.</summary>
    public int PayloadMax { get; set; }

    /// <summary>
    /// For connections that exist in large numbers: the capacity that the buffer keeps. A longer frame gets a buffer of exactly its
    /// announced length, for which the owner makes room before the next read. Null for a buffer that grows with the bytes received.
    /// </summary>
    public int? KeptCapacity { get; set; }

    /// <summary>The length of the incomplete frame, after <see cref="TryRead"/> has returned false; 0 if it is not known yet.</summary>
    public int NextFrameBytes =>
        _end - _start < sizeof(uint) ? 0 : (int)BinaryPrimitives.ReadUInt32LittleEndian(_buffer.AsSpan(_start)) + FrameFormat.Overhead;

    /// <summary>The reason why the connection broke; null if it has not, or if the other side closed it cleanly.</summary>
    public string? Failure => Error?.Message;

    /// <summary>The network failure or the cancellation that ended the last read without being thrown; otherwise null.</summary>
    public Exception? Error { get; private set; }

    /// <summary>Takes the next frame if it is complete. The payload is valid until the next <see cref="FillAsync"/>.</summary>
    /// <exception cref="ProtocolException">The frame is too long, or its checksum does not match.</exception>
    public bool TryRead(out FrameKind kind, out ReadOnlyMemory<byte> payload)
    {
        kind = default;
        payload = default;
        ReadOnlySpan<byte> bytes = _buffer.AsSpan(_start, _end - _start);
        if (bytes.Length < sizeof(uint))
        {
            return false;
        }

        uint length = BinaryPrimitives.ReadUInt32LittleEndian(bytes);
        if (length > (uint)PayloadMax)
        {
            throw new ProtocolException(
                $"{_connection.RemoteAddress} sent a frame of {length} bytes; at most {PayloadMax} are allowed here: wrong protocol or "
                    + "damaged stream");
        }

        int bodyLength = FrameFormat.HeaderLength + (int)length;
        if (bytes.Length < bodyLength + FrameFormat.TrailerLength)
        {
            return false;
        }

        uint expected = BinaryPrimitives.ReadUInt32LittleEndian(bytes[bodyLength..]);
        if (FrameFormat.Checksum(bytes[..bodyLength]) != expected)
        {
            throw new ProtocolException(
                $"{_connection.RemoteAddress} sent a frame of {length} bytes whose checksum does not match: damaged stream");
        }

        kind = (FrameKind)bytes[FrameFormat.HeaderLength - 1];
        payload = _buffer.AsMemory(_start + FrameFormat.HeaderLength, (int)length);
        _start += bodyLength + FrameFormat.TrailerLength;
        return true;
    }

    /// <summary>Waits for more bytes. False when the peer has ended its side between two frames.</summary>
    /// <exception cref="ProtocolException">The stream ended inside a frame.</exception>
    public async ValueTask<bool> FillAsync(CancellationToken cancellationToken)
    {
        MakeRoom();
        return Take(await _connection.ReadAsync(_buffer.AsMemory(_end), cancellationToken));
    }

    /// <summary>
    /// Waits for more bytes, for callers that expect the other side to disconnect at any time. False at the end of the stream or after a
    /// network failure, which is recorded in <see cref="Failure"/>.
    /// </summary>
    /// <exception cref="ProtocolException">The stream ended inside a frame.</exception>
    public async ValueTask<bool> TryFillAsync(CancellationToken cancellationToken) =>
        EndFillUnlessCancelled(await BeginFillAsync(cancellationToken));

    /// <summary>
    /// Waits for more bytes. Pass the result to <see cref="EndFill"/> or <see cref="EndFillUnlessCancelled"/>. With the wait in two parts,
    /// a frequent caller needs no state machine for each read.
    /// </summary>
    public ValueTask<Fallible<int>> BeginFillAsync(CancellationToken cancellationToken)
    {
        MakeRoom();
        return _fallible?.TryReadAsync(_buffer.AsMemory(_end), cancellationToken) ?? CatchReadAsync(cancellationToken);
    }

    /// <summary>False at the end of the stream, and after a network failure or cancellation, which <see cref="Error"/> records.</summary>
    /// <exception cref="ProtocolException">The stream ended inside a frame.</exception>
    public bool EndFill(Fallible<int> read)
    {
        Error = read.Failure;
        return Error is null && Take(read.Value);
    }

    /// <summary>Acts as <see cref="EndFill"/>, but throws if the read was cancelled.</summary>
    public bool EndFillUnlessCancelled(Fallible<int> read) =>
        read.Failure is OperationCanceledException cancelled ? throw cancelled : EndFill(read);

    /// <summary>Gives up a large buffer whose frames have all been read, without waiting for the next read.</summary>
    public void Trim()
    {
        if (_start == _end && _buffer.Length > KeptCapacity)
        {
            (_buffer, _start, _end) = (new byte[InitialCapacity], 0, 0);
        }
    }

    private async ValueTask<Fallible<int>> CatchReadAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await _connection.ReadAsync(_buffer.AsMemory(_end), cancellationToken);
        }
        catch (Exception exception) when (exception is NetworkException or OperationCanceledException)
        {
            return exception;
        }
    }

    private bool Take(int count)
    {
        if (count == 0 && _start != _end)
        {
            throw new ProtocolException($"{_connection.RemoteAddress} ended its stream inside a frame, {_end - _start} bytes into it");
        }

        _end += count;
        return count > 0;
    }

    private void MakeRoom()
    {
        int held = _end - _start;
        int capacity = ChooseCapacity(held);
        if (capacity != _buffer.Length || _start > 0)
        {
            byte[] target = capacity == _buffer.Length ? _buffer : new byte[capacity];
            _buffer.AsSpan(_start, held).CopyTo(target);
            _buffer = target;
        }

        _start = 0;
        _end = held;
    }

    private int ChooseCapacity(int held)
    {
        if (KeptCapacity is { } kept && Math.Max(NextFrameBytes, _buffer.Length) > kept)
        {
            return Math.Max(NextFrameBytes, kept);
        }

        if (held == 0 && _buffer.Length > RetainedCapacityMax)
        {
            return InitialCapacity;
        }

        bool isFilledByBatch = _end == _buffer.Length && _end < Math.Min(KeptCapacity ?? BatchCapacityMax, PayloadMax);
        int capacityMax = KeptCapacity ?? (PayloadMax + FrameFormat.Overhead);
        return held == _buffer.Length || isFilledByBatch
            ? Math.Max(Math.Min(_buffer.Length * 2, capacityMax), _buffer.Length + 1)
            : _buffer.Length;
    }
}
