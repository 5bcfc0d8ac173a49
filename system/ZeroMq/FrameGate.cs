// NetMQ allocates a whole frame as soon as it has read the frame's length, for every peer at once. So large frames stay in the network
// until there is room for them: a few are read at a time, and the next one goes to NetMQ only when the socket has received the last one.

using System.Buffers.Binary;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.ZeroMq;

/// <summary>Limits the memory for the frames that peers send. Only the last frame of a message may be large. Thread-safe.</summary>
/// <param name="bytesMax">For the large frames that are being read. One always fits.</param>
/// <param name="frameBytesMax">A peer that announces a larger frame is disconnected.</param>
/// <param name="overheadBytes">What the encryption adds to each frame.</param>
internal sealed class FrameGate(long bytesMax, int frameBytesMax, int overheadBytes)
{
    /// <summary>The messages that NetMQ may queue for each peer. Small frames pass the gate without waiting.</summary>
    public const int HighWaterMark = 4;

    private const int SmallBytesMax = 4096;
    private const int ShortHeaderBytes = 2;
    private const int LongHeaderBytes = 1 + sizeof(ulong);
    private const byte LongFlag = 0x02;

    // A peer that stops within a frame keeps the others waiting, and one that has left is not noticed while it waits.
    private static readonly TimeSpan StepTimeout = TimeSpan.FromSeconds(30);

    private readonly Mailbox<IConnection> _reading = new((int)Math.Clamp(bytesMax / frameBytesMax, 1, 1024));
    private readonly AsyncLock _turn = new();
    private volatile TaskCompletionSource? _received;

    /// <summary>Called for each message that the socket has taken from NetMQ.</summary>
    public void Received(Message message)
    {
        if (message[message.Count - 1].Length > SmallBytesMax)
        {
            _received?.TrySetResult();
        }
    }

    /// <summary>Copies the peer's next frame to the socket.</summary>
    /// <exception cref="NetworkException">A connection has ended, or the frame is too large.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled, or a large frame took too long.</exception>
    public async Task PassAsync(IConnection peer, IConnection socket, CancellationToken cancellationToken)
    {
        byte[] header = await Zmtp.ReadAsync(peer, [], ShortHeaderBytes, cancellationToken);
        ulong length = header[1];
        if ((header[0] & LongFlag) != 0)
        {
            header = await Zmtp.ReadAsync(peer, header, LongHeaderBytes - ShortHeaderBytes, cancellationToken);
            length = BinaryPrimitives.ReadUInt64BigEndian(header.AsSpan(1));
        }

        Zmtp.Require(length <= (ulong)(frameBytesMax + overheadBytes), "the peer sends a frame that is too large");
        if ((int)length - overheadBytes <= SmallBytesMax)
        {
            await socket.WriteAsync(await Zmtp.ReadAsync(peer, header, (int)length, cancellationToken), cancellationToken);
            return;
        }

        using (var waiting = Deadline.After(TimeProvider.System, StepTimeout, cancellationToken))
        {
            await _reading.PostAsync(peer, waiting.Token);
        }

        try
        {
            using var limit = Deadline.After(TimeProvider.System, StepTimeout, cancellationToken);
            await HandOverAsync(await Zmtp.ReadAsync(peer, header, (int)length, limit.Token), socket, limit.Token);
        }
        finally
        {
            _reading.TryReceive(out _);
        }
    }

    private async Task HandOverAsync(byte[] frame, IConnection socket, CancellationToken cancellationToken)
    {
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _received = received;
        await socket.WriteAsync(frame, cancellationToken);
        await received.Task.WaitAsync(cancellationToken);
    }
}
