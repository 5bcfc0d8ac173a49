// Each proxied connection has two pumps. A pump holds one buffer and delays it as long as its direction requires. This bounds the proxy's
// memory, and TCP backpressure slows a sender that exceeds the link's rate. A reset travels in the same direction as the data, so it does
// not cross a cut.

using System.Net.Sockets;

namespace SimGraph.RealCluster.Proxy;

/// <summary>Forwards data between an accepted socket and a dialled socket.</summary>
internal sealed class ProxyConnection(Socket accepted, Socket dialled, Direction there, Direction back)
{
    private const int BufferBytes = 32 * 1024;

    /// <summary>Forwards data in both directions until both sides have closed or either side fails.</summary>
    public async Task CarryAsync(CancellationToken cancellationToken) =>
        await Task.WhenAll(PumpAsync(accepted, dialled, there, cancellationToken), PumpAsync(dialled, accepted, back, cancellationToken));

    /// <summary>Resets a connection instead of closing it.</summary>
    public static void Reset(Socket socket)
    {
        try
        {
            socket.LingerState = new LingerOption(true, 0);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The socket is already closed.
        }

        socket.Dispose();
    }

    private static async Task PumpAsync(Socket from, Socket to, Direction direction, CancellationToken cancellationToken)
    {
        byte[] buffer = new byte[BufferBytes];
        try
        {
            while (true)
            {
                int count = await ReceiveAsync(from, buffer, cancellationToken);
                await direction.PassAsync(Math.Max(count, 0), cancellationToken);
                if (count < 0)
                {
                    Reset(to);
                    return;
                }

                if (count == 0)
                {
                    to.Shutdown(SocketShutdown.Send);
                    return;
                }

                for (int sent = 0; sent < count;)
                {
                    sent += await to.SendAsync(buffer.AsMemory(sent, count - sent), SocketFlags.None, cancellationToken);
                }
            }
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException or OperationCanceledException)
        {
            // Either the receiver is gone, which the other pump propagates, or the connection was cancelled.
        }
    }

    /// <summary>Returns -1 if the connection broke.</summary>
    private static async Task<int> ReceiveAsync(Socket from, byte[] buffer, CancellationToken cancellationToken)
    {
        try
        {
            return await from.ReceiveAsync(buffer, SocketFlags.None, cancellationToken);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            return -1;
        }
    }
}
