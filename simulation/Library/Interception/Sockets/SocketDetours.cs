// Socket, TcpClient, UdpClient and NetworkStream are the same code on every system. They end in SocketPal, and in the methods DoOperation*
// of SocketAsyncEventArgs, which have the same names everywhere. A socket behaves as on Linux.

using System.Collections;
using System.Net.Sockets;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Simulation.Interception.Sockets.SimulatedSocket;
using static SimGraph.Simulation.Interception.Sockets.SocketErrors;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>Binds, describes, polls and shuts down sockets.</summary>
internal static unsafe class SocketDetours
{
    public const string Pal = "System.Net.Sockets.SocketPal, System.Net.Sockets";
    public const string SocketClass = "System.Net.Sockets.Socket, System.Net.Sockets";

    private static InterceptedRun Run => InterceptedRun.Current;

    [Replaces(Pal, "Bind")]
    private static SocketError Bind(SafeSocketHandle handle, ProtocolType protocol, ReadOnlySpan<byte> address)
    {
        SimulatedSocket socket = Of(handle);
        if (protocol == ProtocolType.Tcp)
        {
            socket.Socket[SocketOption.ReuseOnlyAddress] = 1;
        }

        SocketError error = socket.Descriptor.Bind(address);
        if (error == SocketError.Success && socket.Socket is UnixSocket { Name: [not '\0', ..] and var file })
        {
            socket.BoundFile = Path.GetFullPath(file);
        }

        return error;
    }

    [Replaces(Pal, "Listen")]
    private static SocketError Listen(SafeSocketHandle handle, int backlog) => Of(handle).Descriptor.Listen(backlog);

    // .NET ignores the error of a socket that has been connected.
    [Replaces(Pal, "Shutdown")]
    private static SocketError Shutdown(SafeSocketHandle handle, bool isConnected, bool wasConnected, SocketShutdown how)
    {
        int error = !Enum.IsDefined(how) ? ErrorNumber.InvalidArgument
            : Of(handle).Socket.Shutdown(reads: how != SocketShutdown.Send, writes: how != SocketShutdown.Receive);
        if (error != 0 && !(error == ErrorNumber.NotConnected && (isConnected || wasConnected)))
        {
            return ErrorOf(error);
        }

        HandleState.NoteShutdown(handle, how);
        return SocketError.Success;
    }

    // On Unix, .NET itself shuts the socket down.
    [Detour(Pal, "Disconnect")]
    private static bool Disconnect(Socket socket, SafeSocketHandle handle, bool reuses, out SocketError result)
    {
        result = OperatingSystem.IsWindows() ? Shutdown(handle, socket.Connected, false, SocketShutdown.Both) : default;
        return OperatingSystem.IsWindows();
    }

    [Replaces(Pal, "SetBlocking")]
    private static SocketError SetBlocking(SafeSocketHandle handle, bool blocks, out bool willBlock)
    {
        SimulatedSocket socket = Of(handle);
        socket.HasUnblocked |= socket.IsNonBlocking = !(willBlock = blocks);
        return SocketError.Success;
    }

    [Replaces(Pal, "GetAvailable")]
    private static SocketError GetAvailable(SafeSocketHandle handle, out int count)
    {
        count = Of(handle).Socket.Available;
        return Of(handle).Socket is StreamSocket { IsListening: true } ? SocketError.InvalidArgument : SocketError.Success;
    }

    [Replaces(Pal, "GetSockName")]
    private static SocketError GetName(SafeSocketHandle handle, byte* address, int* length)
    {
        *length = SocketAddresses.Write(Of(handle).Socket, ofPeer: false, new(address, *length));
        return SocketError.Success;
    }

    [Replaces(Pal, "GetPeerName")]
    private static SocketError GetPeerName(SafeSocketHandle handle, Span<byte> address, ref int length)
    {
        HostedSocket socket = Of(handle).Socket;
        length = socket.HasPeerAddress ? SocketAddresses.Write(socket, ofPeer: true, address) : length;
        return socket.HasPeerAddress ? SocketError.Success : SocketError.NotConnected;
    }

    // Linux has only these codes. A program that sees Windows may use the others, which then have no effect.
    [Replaces(Pal, "WindowsIoctl")]
    private static SocketError Control(SafeSocketHandle handle, int code, byte[]? input, byte[]? output, out int length)
    {
        int answer = 0;
        SocketError error = (IOControlCode)(uint)code switch
        {
            IOControlCode.NonBlockingIO => throw new InvalidOperationException("Use the property Blocking to change this mode."),
            IOControlCode.DataToRead or IOControlCode.OobDataRead when output is not { Length: >= sizeof(int) } => SocketError.Fault,
            IOControlCode.DataToRead => GetAvailable(handle, out answer),
            IOControlCode.OobDataRead => Of(handle).Socket is UdpSocket ? SocketError.SocketError : SocketError.Success,
            _ when OperatingSystem.IsWindows() => SocketError.Success,
            _ => throw new PlatformNotSupportedException("A simulated machine runs Linux, which lacks this control code of Windows."),
        };
        length = error == SocketError.Success && BitConverter.TryWriteBytes(output, answer) ? sizeof(int) : 0;
        return error;
    }

    [Replaces(Pal, "HasNonBlockingConnectCompleted")]
    private static bool HasConnectEnded(SafeSocketHandle handle, out bool isConnected)
    {
        HostedSocket? socket = Find(handle)?.Socket;
        bool hasEnded = socket?.CanWrite != false;
        isConnected = hasEnded && socket?.TakeError() == 0;
        return hasEnded;
    }

    [Replaces(Pal, "Poll")]
    private static SocketError Poll(SafeSocketHandle handle, int microseconds, SelectMode mode, out bool isReady)
    {
        SimulatedSocket socket = Of(handle);
        bool Holds() => IsReady(socket.Socket, mode);
        YieldIfBusy(microseconds, Holds);
        isReady = socket.Wait("a socket", Holds, TimeSpan.FromMicroseconds(microseconds));
        return SocketError.Success;
    }

    [Replaces(Pal, "Select")]
    private static SocketError Select(IList? read, IList? write, IList? error, int microseconds)
    {
        (IList List, Socket Socket, HostedSocket Simulated, SelectMode Mode)[] all =
        [
            .. new[] { read, write, error }.SelectMany(static (list, mode) =>
                (list?.Cast<Socket>() ?? []).Select(socket => (list!, socket, Of(HandleState.HandleIn(socket)).Socket, (SelectMode)mode))),
        ];
        bool Holds() => Array.Exists(all, static one => IsReady(one.Simulated, one.Mode));
        YieldIfBusy(microseconds, Holds);
        Run.Waits.Wait("a socket", TimeSpan.FromMicroseconds(microseconds), Holds, Holds, isInterruptible: false);
        Array.ForEach(Array.FindAll(all, static one => !IsReady(one.Simulated, one.Mode)), static one => one.List.Remove(one.Socket));
        return SocketError.Success;
    }

    private static bool IsReady(HostedSocket socket, SelectMode mode) => socket.IsClosed || (socket.Poll & mode switch
    {
        SelectMode.SelectRead => PollEvents.In | PollEvents.HangUp,
        SelectMode.SelectWrite => PollEvents.Out,
        _ => PollEvents.Error,
    }) != 0;

    // A loop that polls without a timeout must let time pass, but it may be working rather than waiting.
    private static void YieldIfBusy(int microseconds, Func<bool> isReady)
    {
        if (microseconds == 0 && !isReady())
        {
            Run.Waits.Yield();
        }
    }
}
