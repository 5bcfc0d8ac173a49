using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using AsyncIO;

namespace SimGraph.ZeroMq;

/// <summary>A connection that NetMQ has accepted, and may close at any time. NetMQ uses such sockets everywhere but on Windows.</summary>
internal sealed class AcceptedSocket(AsyncSocket connection)
{
    // From Linux's netinet/in.h and linux/tcp.h.
    private const int TcpLevel = 6;
    private const int TcpInfo = 11;
    private const int BytesReceivedOffset = 128;

    private readonly Socket _socket = SocketOf(connection);

    /// <summary>The bytes that the kernel has received; the largest number if that is not known. Only on Linux.</summary>
    public long CountReceived() => Use(
        static socket =>
        {
            Span<byte> info = stackalloc byte[BytesReceivedOffset + sizeof(long)];
            int length = socket.GetRawSocketOption(TcpLevel, TcpInfo, info);
            return length < info.Length ? long.MaxValue : MemoryMarshal.Read<long>(info[BytesReceivedOffset..]);
        },
        ifClosed: long.MaxValue);

    /// <summary>Whether a send would have to wait.</summary>
    public bool IsFull() => Use(static socket => !socket.Poll(0, SelectMode.SelectWrite), ifClosed: false);

    /// <summary>NetMQ reads the end of the connection, and disposes the socket itself.</summary>
    public void Disconnect() => Use(
        static socket =>
        {
            socket.Shutdown(SocketShutdown.Both);
            return true;
        },
        ifClosed: false);

    private T Use<T>(Func<Socket, T> use, T ifClosed)
    {
        try
        {
            return use(_socket);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            return ifClosed;
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "m_socket")]
    private static extern ref Socket SocketOf([UnsafeAccessorType("AsyncIO.DotNet.NativeSocket, AsyncIO")] object connection);
}
