// One TCP connection. A cancelled receive consumes nothing: the runtime completes an operation and cancels it by the same atomic state
// change, so one that was cancelled never reached recv (NetworkConformance checks it). A cancelled send may have sent a prefix, so it
// aborts the connection.
//
// Linux reports a reset only once, to the first read or write, and later reads return 0. A cut message would then look complete, so the
// connection remembers the reset.

using System.Net;
using System.Net.Sockets;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production;

/// <summary>A connected TCP socket.</summary>
internal sealed class SocketConnection : IConnection
{
    // Windows buffers a send of any size at once, so a large write would never wait for a slow peer.
    private static readonly int SendBytesMax = OperatingSystem.IsWindows() ? 64 * 1024 : int.MaxValue;

    // A socket refers to the buffer of its last send until the next one, so idle connections would keep large buffers alive. An empty
    // send replaces that reference.
    private const int KeptBytesMax = 32 * 1024;

    private readonly Socket _socket;
    private int _closed;
    private int _writesCompleted;
    private SocketException? _reset;

    // Incremented before and after each send, so it is odd while one is in progress.
    private int _sendMarks;

    /// <param name="socket">A connected socket, which this object takes ownership of.</param>
    /// <param name="remote">
    /// The address that the connecting end requested; null at the accepting end, which knows only the peer's IP.
    /// </param>
    public SocketConnection(Socket socket, NetworkAddress? remote)
    {
        socket.NoDelay = true;
        _socket = socket;
        LocalAddress = AddressOf(socket.LocalEndPoint);
        RemoteAddress = remote ?? AddressOf(socket.RemoteEndPoint);
    }

    public NetworkAddress LocalAddress { get; }

    public NetworkAddress RemoteAddress { get; }

    public async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken)
    {
        if (buffer.IsEmpty)
        {
            throw new ArgumentException("a read of no bytes cannot tell data from the end of the stream", nameof(buffer));
        }

        cancellationToken.ThrowIfCancellationRequested();
        try
        {
            int count = await _socket.ReceiveAsync(buffer, SocketFlags.None, cancellationToken);
            return count == 0 && await FindResetAsync() is { } reset ? throw Failed("read from", reset) : count;
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            Remember(failure);
            throw Failed("read from", failure);
        }
    }

    public async ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken)
    {
        if (Volatile.Read(ref _writesCompleted) != 0)
        {
            throw new NetworkException(NetworkError.Aborted, $"write to {RemoteAddress}: the writes of this end are completed");
        }

        try
        {
            cancellationToken.ThrowIfCancellationRequested();
            bool needsEmptySend = buffer.Length > KeptBytesMax;
            while (!buffer.IsEmpty || needsEmptySend)
            {
                needsEmptySend &= !buffer.IsEmpty;
                Interlocked.Increment(ref _sendMarks);
                try
                {
                    ReadOnlyMemory<byte> part = buffer.IsEmpty ? default : buffer[..Math.Min(buffer.Length, SendBytesMax)];
                    buffer = buffer[await _socket.SendAsync(part, SocketFlags.None, cancellationToken)..];
                }
                catch (SocketException failure)
                {
                    Remember(failure);
                    throw;
                }
                finally
                {
                    Interlocked.Increment(ref _sendMarks);
                }
            }
        }
        catch (OperationCanceledException)
        {
            Abort();
            throw;
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            throw Failed("write to", failure);
        }
    }

    public void CompleteWrites()
    {
        if (Interlocked.Exchange(ref _writesCompleted, 1) != 0)
        {
            return;
        }

        try
        {
            _socket.Shutdown(SocketShutdown.Send);
        }
        catch (Exception failure) when (failure is SocketException or ObjectDisposedException)
        {
            // Already reset or closed; the next read reports it.
        }
    }

    public void Abort()
    {
        if (Interlocked.Exchange(ref _closed, 1) != 0)
        {
            return;
        }

        try
        {
            _socket.LingerState = new LingerOption(enable: true, seconds: 0);
        }
        catch (SocketException)
        {
            // The kernel has dropped the connection already.
        }

        _socket.Dispose();
    }

    public ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _closed, 1) == 0)
        {
            _socket.Dispose();
        }

        return ValueTask.CompletedTask;
    }

    private static NetworkAddress AddressOf(EndPoint? endPoint)
    {
        var ip = (IPEndPoint)endPoint!;
        IPAddress address = ip.Address.IsIPv4MappedToIPv6 ? ip.Address.MapToIPv4() : ip.Address;
        return new NetworkAddress(address.ToString(), ip.Port);
    }

    // A broken pipe alone is no reset of the incoming stream: the peer has ended that stream, and has then refused later bytes.
    private void Remember(Exception failure)
    {
        if (failure is SocketException { SocketErrorCode: not SocketError.Shutdown } reset)
        {
            Volatile.Write(ref _reset, reset);
        }
    }

    /// <summary>
    /// A concurrent send may have received the reset, and not have recorded it yet. A socket that was reset is writable, and a send to a
    /// writable socket is about to end or to fill it, so this never waits for the peer.
    /// </summary>
    private async ValueTask<SocketException?> FindResetAsync()
    {
        int marks = Volatile.Read(ref _sendMarks);
        while (int.IsOddInteger(marks) && Volatile.Read(ref _sendMarks) == marks && _socket.Poll(0, SelectMode.SelectWrite))
        {
            await Task.Yield();
        }

        return Volatile.Read(ref _reset);
    }

    private NetworkException Failed(string action, Exception cause) => Volatile.Read(ref _closed) != 0
        ? new NetworkException(NetworkError.Aborted, $"{action} {RemoteAddress}: the connection was closed by this end", cause)
        : new NetworkException(NetworkError.Reset, $"{action} {RemoteAddress}: {cause.Message}", cause);
}
