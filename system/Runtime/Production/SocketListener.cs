using System.Net;
using System.Net.Sockets;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production;

/// <summary>
/// A listening TCP socket. A cancelled accept leaves its connection in the queue for the next one; closing resets those still queued.
/// </summary>
internal sealed class SocketListener : IListener
{
    private readonly Socket _socket;
    private int _disposed;

    public SocketListener(Socket socket, string host)
    {
        _socket = socket;
        LocalAddress = new NetworkAddress(host, ((IPEndPoint)socket.LocalEndPoint!).Port);
    }

    public NetworkAddress LocalAddress { get; }

    public async ValueTask<IConnection> AcceptAsync(CancellationToken cancellationToken)
    {
        Socket? accepted = null;
        try
        {
            ObjectDisposedException.ThrowIf(Volatile.Read(ref _disposed) != 0, this);
            accepted = await _socket.AcceptAsync(cancellationToken);
            var connection = new SocketConnection(accepted, remote: null);
            accepted = null;
            return connection;
        }
        catch (SocketException failure)
        {
            ObjectDisposedException.ThrowIf(Volatile.Read(ref _disposed) != 0, this);
            cancellationToken.ThrowIfCancellationRequested();
            throw SocketErrors.OfAccept(LocalAddress, failure);
        }
        finally
        {
            accepted?.Dispose();
        }
    }

    public ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            StopListening();
            _socket.Dispose();
        }

        return ValueTask.CompletedTask;
    }

    // A child process that is being started has a copy of the descriptor until it calls exec. Closing only ours would leave the port taken.
    private void StopListening()
    {
        try
        {
            _socket.Shutdown(SocketShutdown.Both);
        }
        catch (SocketException)
        {
            // Only Linux can shut down a listening socket.
        }
    }
}
