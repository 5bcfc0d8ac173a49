using System.Net.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Tests.ZeroMq;

/// <summary>A plain TCP client that the server must disconnect. The server's reset can arrive before the connect call returns.</summary>
internal static class UnwantedPeer
{
    /// <summary>Connects, sends the bytes, and waits until the server ends the connection.</summary>
    /// <returns>The number of bytes received. An early reset can discard some that the server has sent.</returns>
    public static async Task<int> RunAsync(NetworkAddress server, byte[] bytes, CancellationToken cancellation)
    {
        int received = 0;
        try
        {
            await using IConnection connection = await new SocketNetwork().ConnectAsync(server, cancellation);
            await connection.WriteAsync(bytes, cancellation);
            while (await connection.ReadAsync(new byte[100], cancellation) is > 0 and int read)
            {
                received += read;
            }
        }
        catch (NetworkException failure) when (IsReset(failure))
        {
            // A reset also ends the connection. A refusal is not caught.
        }

        return received;
    }

    // During the connect call, only the inner exception shows a reset. Its code depends on the moment, and on a preceding FIN.
    private static bool IsReset(NetworkException failure) => failure.Error == NetworkError.Reset
        || (failure.InnerException as SocketException)?.SocketErrorCode
            is SocketError.ConnectionReset or SocketError.NotConnected or SocketError.Shutdown;
}
