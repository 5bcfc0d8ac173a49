// Socket, TcpClient, UdpClient and NetworkStream are the same code on every system. They end in SocketPal, and in the methods DoOperation*
// of SocketAsyncEventArgs, which have the same names everywhere. A socket behaves as on Linux.

using System.Buffers.Binary;
using System.Collections;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SimulatedSocket;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Creates, binds, configures, polls and closes sockets.</summary>
internal static unsafe class SocketDetours
{
    public const string Pal = "System.Net.Sockets.SocketPal, System.Net.Sockets";
    public const string SocketClass = "System.Net.Sockets.Socket, System.Net.Sockets";

    private static InterceptedRun Run => InterceptedRun.Current;

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_handle")]
    public static extern ref SafeSocketHandle HandleIn(Socket socket);

    [Replaces(SocketClass, "get_OSSupportsIPv4")]
    [Replaces(SocketClass, "get_OSSupportsIPv6")]
    private static bool IsSupported() => true;

    [Replaces(Pal, "CreateSocket")]
    private static SocketError Create(AddressFamily family, SocketType type, ProtocolType protocol, out SafeSocketHandle handle)
    {
        (MachineProgram program, bool isV6) = (Run.Process.Program, family == AddressFamily.InterNetworkV6);
        HostedSocket socket = (isV6 || family == AddressFamily.InterNetwork, type, protocol) switch
        {
            (true, SocketType.Stream, ProtocolType.Tcp or ProtocolType.IP) => new TcpSocket(program, isV6),
            (true, SocketType.Dgram, ProtocolType.Udp or ProtocolType.IP) => new UdpSocket(program, isV6),
            _ => throw Run.Refuse($"opens a socket of the kind {family}, {type}, {protocol}, and only TCP and UDP are simulated"),
        };
        socket[SocketOption.V6Only] = isV6 ? 1 : 0;
        handle = HandleOf(socket, HttpDetours.TakePooledSocket());
        return SocketError.Success;
    }

    [Detour("System.Net.Sockets.SafeSocketHandle, System.Net.Sockets", "CloseAsIs")]
    private static void Close(SafeSocketHandle handle)
    {
        if (Run.Find(handle) is SimulatedSocket socket)
        {
            socket.Close();
            Run.Remove(handle);
        }
        else if (!handle.IsInvalid && !InterceptedRun.IsSimulated(handle))
        {
            Of(handle);
        }
    }

    [Detour(SocketClass, "Close")]
    private static void CloseWithin(Socket socket, int seconds)
    {
        if (seconds == 0 && Run.Find(HandleIn(socket)) is SimulatedSocket found)
        {
            found.Socket.Linger = 0;
        }
    }

    [Replaces(Pal, "Bind")]
    private static SocketError Bind(SafeSocketHandle handle, ProtocolType protocol, ReadOnlySpan<byte> address) => Of(handle).Bind(address);

    [Replaces(Pal, "Listen")]
    private static SocketError Listen(SafeSocketHandle handle, int backlog) => Of(handle).Listen(backlog);

    // .NET ignores the error of a socket that has been connected.
    [Replaces(Pal, "Shutdown")]
    private static SocketError Shutdown(SafeSocketHandle handle, bool isConnected, bool wasConnected, SocketShutdown how) =>
        ErrorOf(Of(handle).Socket.Shutdown(how != SocketShutdown.Send, how != SocketShutdown.Receive) is var error
            && (isConnected || wasConnected) ? 0 : error);

    [Replaces(Pal, "Disconnect")]
    private static SocketError Disconnect(Socket socket, SafeSocketHandle handle) =>
        Shutdown(handle, socket.Connected, false, SocketShutdown.Both);

    [Replaces(Pal, "SetBlocking")]
    private static SocketError SetBlocking(SafeSocketHandle handle, bool blocks, out bool willBlock)
    {
        Of(handle).Socket.IsNonBlocking = !(willBlock = blocks);
        return SocketError.Success;
    }

    [Replaces(Pal, "GetAvailable")]
    private static SocketError GetAvailable(SafeSocketHandle handle, out int count)
    {
        count = Of(handle).Socket.Available;
        return SocketError.Success;
    }

    [Replaces(Pal, "GetSockName")]
    private static SocketError GetName(SafeSocketHandle handle, byte* address, int* length)
    {
        *length = Of(handle).WriteAddress(ofPeer: false, new(address, *length));
        return SocketError.Success;
    }

    [Replaces(Pal, "GetPeerName")]
    private static SocketError GetPeerName(SafeSocketHandle handle, Span<byte> address, ref int length)
    {
        length = Of(handle).WriteAddress(ofPeer: true, address);
        return Of(handle).Socket.IsConnected ? SocketError.Success : SocketError.NotConnected;
    }

    [Replaces(Pal, "SetSockOpt")]
    private static SocketError SetOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, int value)
    {
        HostedSocket socket = Of(handle).Socket;
        socket[new((int)level, (int)name)] = value;
        int TimeoutOf(SocketOptionName option) => socket[new((int)SocketOptionLevel.Socket, (int)option)] is > 0 and int time ? time : -1;
        (socket.ReceiveTimeout, socket.SendTimeout) = (TimeoutOf(SocketOptionName.ReceiveTimeout), TimeoutOf(SocketOptionName.SendTimeout));
        return SocketError.Success;
    }

    [Replaces(Pal, "SetSockOpt")]
    private static SocketError SetOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, byte[]? value) =>
        SetOption(handle, level, name, value is { Length: sizeof(int) } ? BitConverter.ToInt32(value) : 0);

    [Replaces(Pal, "SetRawSockOpt")]
    private static SocketError SetRawOption(SafeSocketHandle handle, int level, int name, ReadOnlySpan<byte> value)
    {
        Of(handle).Socket[SocketOption.OfLinux(level, name)] = value.Length == sizeof(int) ? BitConverter.ToInt32(value) : 0;
        return SocketError.Success;
    }

    [Replaces(Pal, "GetSockOpt")]
    private static SocketError GetOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, out int value)
    {
        HostedSocket socket = Of(handle).Socket;
        value = (level, name) == (SocketOptionLevel.Socket, SocketOptionName.Error) ? (int)ErrorOf(socket.TakeError())
            : socket[new((int)level, (int)name)];
        return SocketError.Success;
    }

    [Replaces(Pal, "SetMulticastOption")]
    private static SocketError Join(SafeSocketHandle handle, SocketOptionName change, MulticastOption option) =>
        Of(handle).Socket is not UdpSocket socket ? SocketError.InvalidArgument
        : ErrorOf(socket.Join(
        BinaryPrimitives.ReadUInt32BigEndian(option.Group.GetAddressBytes()), change == SocketOptionName.AddMembership));

    // The network between the machines has only IPv4.
    [Replaces(Pal, "SetIPv6MulticastOption")]
    private static SocketError JoinV6() => SocketError.Success;

    [Replaces(Pal, "SetLingerOption")]
    private static SocketError SetLinger(SafeSocketHandle handle, LingerOption option)
    {
        Of(handle).Socket.Linger = option.Enabled ? option.LingerTime : null;
        return SocketError.Success;
    }

    [Replaces(Pal, "GetLingerOption")]
    private static SocketError GetLinger(SafeSocketHandle handle, out LingerOption option)
    {
        option = new(Of(handle).Socket.Linger is not null, Of(handle).Socket.Linger ?? 0);
        return SocketError.Success;
    }

    // Programs tune their sockets with these codes on Windows.
    [Replaces(Pal, "WindowsIoctl")]
    private static SocketError Control(SafeSocketHandle handle, int code, byte[]? input, byte[]? output, out int length)
    {
        length = code == (int)IOControlCode.DataToRead && BitConverter.TryWriteBytes(output, Of(handle).Socket.Available) ? sizeof(int) : 0;
        return SocketError.Success;
    }

    [Replaces(Pal, "HasNonBlockingConnectCompleted")]
    private static bool HasConnectEnded(SafeSocketHandle handle, out bool isConnected)
    {
        HostedSocket? socket = (Run.Find(handle) as SimulatedSocket)?.Socket;
        isConnected = socket?.IsConnected == true;
        return socket is not TcpSocket { IsConnecting: true };
    }

    [Replaces(Pal, "Poll")]
    private static SocketError Poll(SafeSocketHandle handle, int microseconds, SelectMode mode, out bool isReady)
    {
        HostedSocket socket = Of(handle).Socket;
        isReady = Await(() => IsReady(socket, mode), microseconds);
        return SocketError.Success;
    }

    [Replaces(Pal, "Select")]
    private static SocketError Select(IList? read, IList? write, IList? error, int microseconds)
    {
        (IList List, Socket Socket, HostedSocket Simulated, SelectMode Mode)[] all =
        [
            .. new[] { read, write, error }.SelectMany(static (list, mode) =>
                (list?.Cast<Socket>() ?? []).Select(socket => (list!, socket, Of(HandleIn(socket)).Socket, (SelectMode)mode))),
        ];
        Await(() => Array.Exists(all, static one => IsReady(one.Simulated, one.Mode)), microseconds);
        Array.ForEach(Array.FindAll(all, static one => !IsReady(one.Simulated, one.Mode)), static one => one.List.Remove(one.Socket));
        return SocketError.Success;
    }

    private static bool IsReady(HostedSocket socket, SelectMode mode) =>
        socket.IsClosed
            || (mode == SelectMode.SelectRead ? socket.CanRead : mode == SelectMode.SelectWrite ? socket.CanWrite : socket.Error != 0);

    // A loop that polls without a timeout must let time pass.
    private static bool Await(Func<bool> isReady, int microseconds)
    {
        if (microseconds == 0 && !isReady())
        {
            Run.Waits.Pause();
        }

        return Run.Waits.Wait("a socket", TimeSpan.FromMicroseconds(microseconds), isReady, isReady, isInterruptible: false);
    }
}
