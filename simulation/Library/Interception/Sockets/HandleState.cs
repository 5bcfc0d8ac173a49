using System.Net.Sockets;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>
/// The private notes of .NET about a handle, which the replaced methods would have made. On Unix it replaces the handle of a failed connect
/// with a new one that has the noted options, and refuses to if the program has set others.
/// </summary>
internal static class HandleState
{
    public static SocketError NoteConnect(SafeSocketHandle handle, SocketError result)
    {
        if (!OperatingSystem.IsWindows())
        {
            RegisterConnectResult(handle, result);
        }

        return result;
    }

    public static SocketError NoteOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name, SocketError result)
    {
        if (result == SocketError.Success && !OperatingSystem.IsWindows())
        {
            TrackSocketOption(handle, level, name);
            SetDualMode(handle, SimulatedSocket.Of(handle).Socket is { IsV6: true } own && own[Posix.Sockets.SocketOption.V6Only] == 0);
        }

        return result;
    }

    public static SocketError NoteRawOption(SafeSocketHandle handle, SocketError result)
    {
        if (result == SocketError.Success && !OperatingSystem.IsWindows())
        {
            SetExposed(handle);
        }

        return result;
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "TrackShutdown")]
    public static extern void NoteShutdown(SafeSocketHandle handle, SocketShutdown how);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_hasShutdownSend")]
    public static extern ref bool HasShutDownSending(SafeSocketHandle handle);

    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_handle")]
    public static extern ref SafeSocketHandle HandleIn(Socket socket);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void RegisterConnectResult(SafeSocketHandle handle, SocketError result);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void TrackSocketOption(SafeSocketHandle handle, SocketOptionLevel level, SocketOptionName name);

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "set_DualMode")]
    private static extern void SetDualMode(SafeSocketHandle handle, bool isDual);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void SetExposed(SafeSocketHandle handle);
}
