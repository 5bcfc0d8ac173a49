using System.Buffers.Binary;

namespace SimGraph.Runtime.Network;

/// <summary>
/// Sends and receives messages over a connection, which it owns. Each message has a four-byte little-endian length prefix. One sender and
/// one receiver at a time.
/// </summary>
/// <param name="connection">The connection.</param>
/// <param name="lengthMax">The maximum message length, enforced on both sides before memory is allocated. Default 1 MiB.</param>
public sealed class MessageConnection(IConnection connection, int lengthMax = 1 << 20) : IAsyncDisposable
{
    private const int HeaderBytes = sizeof(int);
    private readonly byte[] _header = new byte[HeaderBytes];

    /// <summary>Sends a message. Returning does not imply delivery.</summary>
    /// <exception cref="NetworkException">The connection was reset or aborted.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled: the connection is aborted.</exception>
    public async ValueTask SendAsync(ReadOnlyMemory<byte> message, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(message.Length, lengthMax, nameof(message));
        byte[] framed = new byte[HeaderBytes + message.Length];
        BinaryPrimitives.WriteInt32LittleEndian(framed, message.Length);
        message.CopyTo(framed.AsMemory(HeaderBytes));
        await connection.WriteAsync(framed, cancellationToken);
    }

    /// <summary>Waits for the next message; returns null if the peer completed its writes at a message boundary.</summary>
    /// <exception cref="NetworkException">The connection was reset or aborted, ended within a message, or announced one that is too
    /// long.</exception>
    /// <exception cref="OperationCanceledException">
    /// The token was cancelled. Part of a message may be lost, so dispose the connection.
    /// </exception>
    public async ValueTask<ReadOnlyMemory<byte>?> ReceiveAsync(CancellationToken cancellationToken)
    {
        if (!await TryFillAsync(_header, mayEnd: true, cancellationToken))
        {
            return null;
        }

        int length = BinaryPrimitives.ReadInt32LittleEndian(_header);
        if (length < 0 || length > lengthMax)
        {
            connection.Abort();
            throw new NetworkException(
                NetworkError.Aborted, $"{connection.RemoteAddress} sends a message of {length} bytes, more than {lengthMax}");
        }

        byte[] message = new byte[length];
        await TryFillAsync(message, mayEnd: false, cancellationToken);
        return message;
    }

    /// <summary>Sends a request and waits for its response.</summary>
    /// <exception cref="NetworkException">
    /// Sending or receiving failed, or the peer closed without responding. It is unknown whether the peer processed the request.
    /// </exception>
    /// <exception cref="OperationCanceledException">
    /// The token was cancelled. Dispose the connection, since a late response would be mistaken for the next one.
    /// </exception>
    public async ValueTask<ReadOnlyMemory<byte>> RequestAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        await SendAsync(request, cancellationToken);
        return await ReceiveAsync(cancellationToken) ?? throw EndedEarly();
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await connection.DisposeAsync();

    private async ValueTask<bool> TryFillAsync(Memory<byte> buffer, bool mayEnd, CancellationToken cancellationToken)
    {
        int filled = 0;
        while (filled < buffer.Length)
        {
            int read = await connection.ReadAsync(buffer[filled..], cancellationToken);
            if (read == 0)
            {
                return mayEnd && filled == 0 ? false : throw EndedEarly();
            }

            filled += read;
        }

        return true;
    }

    private NetworkException EndedEarly() =>
        new(NetworkError.Aborted, $"{connection.RemoteAddress} closed the connection before its message was complete");
}
