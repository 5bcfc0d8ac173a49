using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Wire;

/// <summary>A connection whose handshake was accepted. The owner aborts and disposes <see cref="Connection"/>.</summary>
/// <param name="Connection">The connection.</param>
/// <param name="Reader">Reads its frames.</param>
/// <param name="Node">The node at the other end.</param>
/// <param name="Folder">Its data folder; the default value if this side is a client.</param>
internal sealed record DialledConnection(IConnection Connection, FrameReader Reader, int Node, FolderClaim Folder)
{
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
        IPlatform platform, NetworkAddress address, HandshakeRequest hello, DialLimits limits, CancellationToken cancellationToken)
    {
        IConnection connection = await ConnectAsync(platform, address, limits.Connect, cancellationToken);
        bool accepted = false;
        using var deadline = Deadline.After(platform.Clock, limits.Handshake, cancellationToken);
        try
        {
            var writer = new FrameWriter();
            writer.Write(hello);
            await connection.WriteAsync(writer.Written, deadline.Token);
            var reader = new FrameReader(connection, FrameFormat.HandshakePayloadMax);
            HandshakeReply reply = await ReadReplyAsync(reader, address, deadline.Token);
            if (reply.Verdict != HandshakeVerdict.Accepted)
            {
                throw new HandshakeRefusedException(address, reply.Verdict, reply.Reason);
            }

            reader.PayloadMax = limits.PayloadMax;
            accepted = true;
            return new DialledConnection(connection, reader, reply.Node, reply.Folder.GetValueOrDefault());
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new TimeoutException($"{address} did not answer the handshake within {limits.Handshake.TotalSeconds:0.###} s");
        }
        finally
        {
            if (!accepted)
            {
                connection.Abort();
                await connection.DisposeAsync();
            }
        }
    }

    private static async Task<IConnection> ConnectAsync(
        IPlatform platform, NetworkAddress address, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = Deadline.After(platform.Clock, timeout, cancellationToken);
        try
        {
            return await platform.Network.ConnectAsync(address, deadline.Token);
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            throw new TimeoutException($"no connection to {address} within {timeout.TotalSeconds:0.###} s");
        }
    }

    private static async Task<HandshakeReply> ReadReplyAsync(
        FrameReader reader, NetworkAddress address, CancellationToken cancellationToken)
    {
        FrameKind kind;
        ReadOnlyMemory<byte> payload;
        while (!reader.TryRead(out kind, out payload))
        {
            if (!await reader.FillAsync(cancellationToken))
            {
                throw new NetworkException(NetworkError.Reset, $"{address} closed the connection during the handshake");
            }
        }

        return kind == FrameKind.HandshakeReply
            ? HandshakeReply.Decode(payload.Span)
            : throw new ProtocolException($"{address} answered the handshake with a frame of kind {(byte)kind}");
    }
}
