// NetMQ has no handshake timeout. Its monitor reports each accepted connection, but not whether the handshake completed, so this is
// inferred from the number of bytes that the kernel has received: a complete handshake needs at least a greeting and the shortest READY
// command. That count is read only on Linux; elsewhere, only PeerLimit bounds such peers.

using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using AsyncIO;
using NetMQ;

namespace SimGraph.ZeroMq;

/// <summary>Closes accepted connections whose peer has not completed the handshake in time. On the owner thread only.</summary>
internal sealed class HandshakeTimeout
{
    private const int GreetingBytes = 64;
    private const int ReadyBytesMin = 27;

    // From Linux's netinet/in.h and linux/tcp.h.
    private const int TcpLevel = 6;
    private const int TcpInfo = 11;
    private const int BytesReceivedOffset = 128;

    private List<Socket> _accepted = [];
    private List<Socket> _due = [];

    /// <param name="timeout">The timeout. A peer gets at least this long, and at most twice as long.</param>
    public HandshakeTimeout(TimeSpan timeout)
    {
        Timer = new NetMQTimer(timeout) { Enable = false };
        Timer.Elapsed += (_, _) => CloseDue();
    }

    /// <summary>Must be polled by the owner thread.</summary>
    public NetMQTimer Timer { get; }

    /// <summary>Starts the timeout for a new connection.</summary>
    public void Accepted(AsyncSocket connection)
    {
        if (OperatingSystem.IsLinux())
        {
            _accepted.Add(SocketOf(connection));
            if (!Timer.Enable)
            {
                Timer.EnableAndReset();
            }
        }
    }

    private void CloseDue()
    {
        foreach (Socket socket in _due)
        {
            try
            {
                if (CountReceived(socket) < GreetingBytes + ReadyBytesMin)
                {
                    // NetMQ reads the end of the connection, and disposes the socket itself.
                    socket.Shutdown(SocketShutdown.Both);
                }
            }
            catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
            {
                // The connection is already closed.
            }
        }

        (_due, _accepted) = (_accepted, []);
        Timer.Enable = _due.Count > 0;
    }

    private static long CountReceived(Socket socket)
    {
        Span<byte> info = stackalloc byte[BytesReceivedOffset + sizeof(long)];
        int length = socket.GetRawSocketOption(TcpLevel, TcpInfo, info);
        return length < info.Length ? long.MaxValue : MemoryMarshal.Read<long>(info[BytesReceivedOffset..]);
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_socket")]
    private static extern ref Socket SocketOf([UnsafeAccessorType("AsyncIO.DotNet.NativeSocket, AsyncIO")] object connection);
}
