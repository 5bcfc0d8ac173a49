using System.Runtime.CompilerServices;
using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Pooling;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Wire;

/// <summary>A connection whose handshake was accepted. The owner aborts and disposes <see cref="Connection"/>.</summary>
/// <param name="Connection">The connection.</param>
/// <param name="Reader">Reads its frames.</param>
/// <param name="Node">The node at the other end.</param>
/// <param name="Folder">Its data folder. A client learns only the cluster, and from an older node nothing.</param>
internal sealed record DialledConnection(IConnection Connection, FrameReader Reader, int Node, FolderClaim? Folder)
{
    /// <summary>The version in the other side's reply.</summary>
    public ushort Version { get; private init; }

    /// <summary>Connects and performs the handshake; leaves nothing open when it fails.</summary>
    /// <param name="platform">Clock and network.</param>
    /// <param name="address">The address to dial.</param>
    /// <param name="hello">The handshake request to send.</param>
    /// <param name="limits">The timeouts, and the largest payload to accept afterwards.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <exception cref="NetworkException">No connection, or it broke.</exception>
    /// <exception cref="TimeoutException">Connecting or the handshake timed out.</exception>
    /// <exception cref="HandshakeRefusedException">The other side refused the handshake.</exception>
    /// <exception cref="ProtocolException">The other side does not speak this protocol.</exception>
    public static async Task<DialledConnection> DialAsync(
        IPlatform platform, NetworkAddress address, HandshakeRequest hello, DialLimits limits, CancellationToken cancellationToken) =>
        (await TryDialAsync(platform, address, hello, limits, cancellationToken)).GetOrThrow();

    /// <summary>Acts as <see cref="DialAsync"/>, but returns its expected failures and cancellation instead of throwing them.</summary>
    public static async Task<Fallible<DialledConnection>> TryDialAsync(
        IPlatform platform, NetworkAddress address, HandshakeRequest hello, DialLimits limits, CancellationToken cancellationToken)
    {
        Fallible<IConnection> connected = await TryConnectAsync(platform, address, limits.Connect, cancellationToken);
        if (connected.Failure is { } failure)
        {
            return failure;
        }

        IConnection connection = connected.Value;
        Fallible<DialledConnection> dialled = default;
        using var deadline = Deadline.After(platform.Clock, limits.Handshake, cancellationToken);
        try
        {
            dialled = await ShakeHandsAsync(connection, address, hello, limits.PayloadMax, deadline.Token);
            return dialled.Failure is OperationCanceledException && deadline.Expired
                ? new TimeoutException($"{address} did not answer the handshake within {limits.Handshake.TotalSeconds:0.###} s")
                : dialled;
        }
        finally
        {
            if (dialled.Value is null)
            {
                connection.Abort();
                await connection.DisposeAsync();
            }
        }
    }

    /// <summary>Connects within the timeout. Returns network failures, the timeout and cancellation instead of throwing them.</summary>
    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    public static async ValueTask<Fallible<IConnection>> TryConnectAsync(
        IPlatform platform, NetworkAddress address, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = Deadline.After(platform.Clock, timeout, cancellationToken);
        Fallible<IConnection> connected = await FallibleConnect.TryAsync(platform.Network, address, deadline.Token);
        return connected.Failure is OperationCanceledException && deadline.Expired
            ? new TimeoutException($"no connection to {address} within {timeout.TotalSeconds:0.###} s")
            : connected;
    }

    [AsyncMethodBuilder(typeof(PooledBuilder<>))]
    private static async ValueTask<Fallible<DialledConnection>> ShakeHandsAsync(
        IConnection connection, NetworkAddress address, HandshakeRequest hello, int payloadMax, CancellationToken cancellationToken)
    {
        try
        {
            var writer = new FrameWriter();
            writer.Write(hello);
            await connection.WriteAsync(writer.Written, cancellationToken);
            var reader = new FrameReader(connection, FrameFormat.HandshakePayloadMax);
            FrameKind kind;
            ReadOnlyMemory<byte> payload;
            while (!reader.TryRead(out kind, out payload))
            {
                if (!reader.EndFill(await reader.BeginFillAsync(cancellationToken)))
                {
                    return reader.Error
                        ?? new NetworkException(NetworkError.Reset, $"{address} closed the connection during the handshake");
                }
            }

            if (kind != FrameKind.HandshakeReply)
            {
                return new ProtocolException($"{address} answered the handshake with a frame of kind {(byte)kind}");
            }

            HandshakeReply reply = HandshakeReply.Decode(payload.Span);
            reader.PayloadMax = payloadMax;
            return reply.Verdict == HandshakeVerdict.Accepted
                ? new DialledConnection(connection, reader, reply.Node, reply.Folder) { Version = reply.Version }
                : new HandshakeRefusedException(address, reply);
        }
        catch (Exception exception) when (exception is OperationCanceledException || ConnectionFailure.IsExpected(exception))
        {
            return exception;
        }
    }
}
