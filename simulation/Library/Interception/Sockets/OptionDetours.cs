using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel.Interception;
using static SimGraph.Posix.Sockets.OptionRule;
using static SimGraph.Simulation.Interception.Sockets.HandleState;
using static SimGraph.Simulation.Interception.Sockets.SocketDetours;
using static SimGraph.Simulation.Interception.Sockets.SocketErrors;
using Level = System.Net.Sockets.SocketOptionLevel;
using Name = System.Net.Sockets.SocketOptionName;

namespace SimGraph.Simulation.Interception.Sockets;

/// <summary>
/// Translates the socket options of .NET to those of Linux, as .NET does there. A program that sees another system may rightly use the
/// options and the numbers of that one, which then have no effect.
/// </summary>
internal static class OptionDetours
{
    private const int ReuseAddress = 2, ReusePort = 15, NeverFragment = 2, JoinV6 = 20, LeaveV6 = 21;

    [Replaces(Pal, "SetSockOpt")]
    private static SocketError Set(SafeSocketHandle handle, Level level, Name name, int value)
    {
        var socket = SimulatedSocket.Of(handle);
        switch (level, name)
        {
            case (Level.Socket, Name.ReceiveTimeout or Name.SendTimeout):
                int noted = value == Timeout.Infinite ? 0 : value;
                socket.Timeouts = name == Name.SendTimeout ? (socket.Timeouts.Receive, noted) : (noted, socket.Timeouts.Send);
                return value < 0 ? SocketError.InvalidArgument : Set(handle, level, name, BytesOf<long>(value / 1000, value % 1000 * 1000));

            // An address in 0.0.0.0/8 stands for the index of an interface.
            case (Level.IP, Name.MulticastInterface) when IPAddress.NetworkToHostOrder(value) is >= 0 and < 1 << 24 and var index:
                return Set(handle, level, name, BytesOf(0, 0, index));
            default:
                return Set(handle, level, name, BytesOf(value));
        }
    }

    [Replaces(Pal, "SetSockOpt")]
    private static SocketError Set(SafeSocketHandle handle, Level level, Name name, byte[]? value) => NoteOption(handle, level, name,
        (level, name, value) switch
        {
            (_, _, null or []) => SocketError.Fault,
            (Level.Socket, Name.ReuseAddress or Name.ExclusiveAddressUse, _) => SetReuse(handle, name, value),
            (Level.IP, Name.DontFragment, _) => SetRaw(
                handle, LinuxOf(level, name), [value.AsSpan().ContainsAnyExcept((byte)0) ? (byte)NeverFragment : (byte)0]),
            _ => SetRaw(handle, LinuxOf(level, name), value),
        });

    [Replaces(Pal, "SetRawSockOpt")]
    private static SocketError SetRaw(SafeSocketHandle handle, int level, int name, ReadOnlySpan<byte> value) =>
        !OperatingSystem.IsLinux() ? SocketError.Success
        : NoteRawOption(handle, value.IsEmpty ? SocketError.Fault : SetRaw(handle, (level, name), value));

    [Replaces(Pal, "GetSockOpt")]
    private static SocketError Get(SafeSocketHandle handle, Level level, Name name, out int value)
    {
        (byte[] bytes, int length, var (receive, send)) = (new byte[sizeof(int)], sizeof(int), SimulatedSocket.Of(handle).Timeouts);
        SocketError error = Get(handle, level, name, bytes, ref length);
        value = (level, name) switch
        {
            (Level.Socket, Name.ReceiveTimeout) => receive,
            (Level.Socket, Name.SendTimeout) => send,
            _ => BitConverter.ToInt32(bytes),
        };
        return error;
    }

    [Replaces(Pal, "GetSockOpt")]
    private static SocketError Get(SafeSocketHandle handle, Level level, Name name, byte[]? value, ref int length)
    {
        Span<byte> target = value.AsSpan(0, Math.Min(length, value?.Length ?? 0));
        bool isReuse = (level, name) is (Level.Socket, Name.ReuseAddress or Name.ExclusiveAddressUse);
        bool isError = name == Name.Error && target.Length >= sizeof(int);
        SocketError error = isReuse && target.Length != sizeof(int) ? SocketError.InvalidArgument
            : GetRaw(handle, isReuse ? (SocketLevel, ReusePort) : LinuxOf(isError ? Level.Socket : level, name), target, ref length);
        if (error == SocketError.Success && isError)
        {
            BitConverter.TryWriteBytes(target, (int)ErrorOf(BitConverter.ToInt32(target)));
        }
        else if (error == SocketError.Success && length > 0)
        {
            target[0] = (level, name) switch
            {
                (Level.Socket, Name.ExclusiveAddressUse) => (byte)(target[0] ^ 1),
                (Level.IP, Name.DontFragment) => (byte)(target[0] == NeverFragment ? 1 : 0),
                _ => target[0],
            };
        }

        return (level, name) is (Level.Socket, Name.Type) && length != sizeof(int) ? SocketError.OperationNotSupported : error;
    }

    [Replaces(Pal, "GetRawSockOpt")]
    private static SocketError GetRaw(SafeSocketHandle handle, int level, int name, Span<byte> value, ref int length) =>
        OperatingSystem.IsLinux() ? GetRaw(handle, (level, name), value, ref length) : SocketError.OperationNotSupported;

    [Replaces(Pal, "SetMulticastOption")]
    private static SocketError Join(SafeSocketHandle handle, Name change, MulticastOption option)
    {
        IPAddress own = option.LocalAddress ?? IPAddress.Any;
        byte[] request = [.. option.Group.GetAddressBytes(), .. own.GetAddressBytes(), .. BytesOf(option.InterfaceIndex)];
        return Set(handle, Level.IP, change, request);
    }

    [Replaces(Pal, "SetIPv6MulticastOption")]
    private static SocketError Join(SafeSocketHandle handle, Name change, IPv6MulticastOption option) =>
        NoteOption(handle, Level.IPv6, change, SetRaw(handle, (V6Level, change == Name.AddMembership ? JoinV6 : LeaveV6),
            [.. option.Group.GetAddressBytes(), .. BytesOf((int)option.InterfaceIndex)]));

    [Replaces(Pal, "GetMulticastOption")]
    private static SocketError GetMembership(SafeSocketHandle handle, Name name, out MulticastOption? option)
    {
        option = null;
        return Get(handle, Level.IP, name, out _);
    }

    [Replaces(Pal, "GetIPv6MulticastOption")]
    private static SocketError GetMembership(SafeSocketHandle handle, Name name, out IPv6MulticastOption? option)
    {
        (option, int length) = (null, 0);
        return GetRaw(handle, (V6Level, JoinV6), [], ref length);
    }

    [Replaces(Pal, "SetLingerOption")]
    private static SocketError SetLinger(SafeSocketHandle handle, LingerOption option) =>
        option is { Enabled: true, LingerTime: < 0 or > ushort.MaxValue } ? SocketError.InvalidArgument
        : Set(handle, Level.Socket, Name.Linger, BytesOf(option.Enabled ? 1 : 0, option.LingerTime));

    [Replaces(Pal, "GetLingerOption")]
    private static SocketError GetLinger(SafeSocketHandle handle, out LingerOption option)
    {
        (byte[] value, int length) = (new byte[2 * sizeof(int)], 2 * sizeof(int));
        SocketError error = Get(handle, Level.Socket, Name.Linger, value, ref length);
        option = new(value[0] != 0, BitConverter.ToInt32(value, sizeof(int)));
        return error;
    }

    private static SocketError SetReuse(SafeSocketHandle handle, Name name, byte[] value)
    {
        if (value.Length != sizeof(int) || (name == Name.ExclusiveAddressUse && BitConverter.ToInt32(value) is not (0 or 1)))
        {
            return SocketError.InvalidArgument;
        }

        value = name == Name.ExclusiveAddressUse ? BytesOf(value[0] ^ 1) : value;
        SetRaw(handle, (SocketLevel, ReusePort), value);
        return SetRaw(handle, (SocketLevel, ReuseAddress), value);
    }

    private static SocketError SetRaw(SafeSocketHandle handle, (int Level, int Name)? option, ReadOnlySpan<byte> value) =>
        option is var (level, name) ? Checked(OptionCalls.Set(SimulatedSocket.Of(handle).Socket, level, name, value), level, name)
        : OperatingSystem.IsWindows() ? SocketError.Success : SocketError.OperationNotSupported;

    private static SocketError GetRaw(SafeSocketHandle handle, (int Level, int Name)? option, Span<byte> value, ref int length) =>
        option is var (level, name)
            ? Checked(OptionCalls.Get(SimulatedSocket.Of(handle).Socket, level, name, value, out length), level, name)
            : SocketError.OperationNotSupported;

    private static SocketError Checked(int errno, int level, int name) => errno != ErrorNumber.NotImplemented ? ErrorOf(errno)
        : throw InterceptedRun.Current.Refuse($"uses the socket option {name} of Linux's level {level}, which is not simulated");

    private static byte[] BytesOf<T>(params ReadOnlySpan<T> words)
        where T : struct => MemoryMarshal.AsBytes(words).ToArray();

    /// <summary>Returns null for an option that only Windows has.</summary>
    private static (int Level, int Name)? LinuxOf(Level level, Name name)
    {
        int number = level switch
        {
            Level.Socket => name switch
            {
                Name.Debug => 1, Name.Type => 3, Name.Error => 4, Name.DontRoute => 5, Name.Broadcast => 6, Name.SendBuffer => 7,
                Name.ReceiveBuffer => 8, Name.KeepAlive => 9, Name.OutOfBandInline => 10, Name.Linger => 13, Name.ReceiveLowWater => 18,
                Name.SendLowWater => 19, Name.ReceiveTimeout => 20, Name.SendTimeout => 21, Name.AcceptConnection => 30, _ => 0,
            },
            Level.IP => name switch
            {
                Name.TypeOfService => 1, Name.IpTimeToLive => 2, Name.HeaderIncluded => 3, Name.IPOptions => 4, Name.PacketInformation => 8,
                Name.DontFragment => 10, Name.MulticastInterface => 32, Name.MulticastTimeToLive => 33, Name.MulticastLoopback => 34,
                Name.AddMembership => 35, Name.DropMembership => 36, Name.UnblockSource => 37, Name.BlockSource => 38,
                Name.AddSourceMembership => 39, Name.DropSourceMembership => 40, _ => 0,
            },
            Level.IPv6 => name switch
            {
                Name.IpTimeToLive => 16, Name.MulticastInterface => 17, Name.MulticastTimeToLive => 18, Name.MulticastLoopback => 19,
                Name.IPv6Only => 26, Name.PacketInformation => 49, Name.HopLimit => 52, _ => 0,
            },
            Level.Tcp => name switch
            {
                Name.NoDelay => 1, Name.TcpKeepAliveTime => 4, Name.TcpKeepAliveInterval => 5, Name.TcpKeepAliveRetryCount => 6,
                Name.FastOpen => 23, _ => 0,
            },
            _ => 0,
        };
        return number == 0 ? null : (level == Level.Socket ? SocketLevel : (int)level, number);
    }
}
