using System.Net;
using System.Net.Sockets;
using Xunit;

namespace SimGraph.Tests.Hosting.Sockets;

/// <summary>Observes the keep-alive of the real Linux kernel, on a loopback connection whose peer drops every packet.</summary>
internal static class RealKeepAlive
{
    private const int IpMinTtl = 21;
    private const int TcpInfo = 11;
    private const int TcpUserTimeout = 18;
    private const int ProbesOffset = 3;

    public static async Task<int> CountProbesUntilTimeoutAsync(int idleSeconds, int intervalSeconds, int count, int timeoutMilliseconds)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var peer = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        await peer.ConnectAsync(listener.LocalEndpoint, cancellation);
        using Socket socket = await listener.AcceptSocketAsync(cancellation);

        // The kernel silently drops packets below the minimum time to live. Unlike a firewall rule, this needs no privilege.
        socket.Ttl = 1;
        peer.SetRawSocketOption((int)ProtocolType.IP, IpMinTtl, BitConverter.GetBytes(2));
        socket.SetRawSocketOption((int)ProtocolType.Tcp, TcpUserTimeout, BitConverter.GetBytes(timeoutMilliseconds));
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, idleSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, intervalSeconds);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, count);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        SocketException end = await Assert.ThrowsAsync<SocketException>(async () => await socket.ReceiveAsync(new byte[1], cancellation));
        Assert.Equal(SocketError.TimedOut, end.SocketErrorCode);

        byte[] info = new byte[ProbesOffset + 1];
        socket.GetRawSocketOption((int)ProtocolType.Tcp, TcpInfo, info);
        return info[ProbesOffset];
    }
}
