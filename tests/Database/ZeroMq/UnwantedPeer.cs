using System.Net.Sockets;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;

namespace SimGraph.Tests.ZeroMq;

/// <summary>A plain TCP client that the server must disconnect. The server's reset can arrive before the connect call returns.</summary>
internal static class UnwantedPeer
{
    /// <summary>Connects, sends the bytes, and waits until the server ends the connection. Returns the number of bytes received.</summary>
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
            // A server that does not listen at all still fails the test.
        }

        return received;
    }

    // SocketNetwork reports a reset during the connect call as a refusal, so only the inner exception tells them apart.
    private static bool IsReset(NetworkException failure) => failure.Error == NetworkError.Reset
        || failure.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionReset or SocketError.NotConnected };
}
