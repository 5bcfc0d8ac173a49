// Left out are the options that would make the real computer send a packet (memberships), that need a privilege (Debug), that a run
// refuses (IPOptions), or whose result depends on the computer: its interfaces, its limits for buffers, and reuse on a Unix socket.

using System.Net.Sockets;
using Level = System.Net.Sockets.SocketOptionLevel;
using Name = System.Net.Sockets.SocketOptionName;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Sets and reads the options of one socket, by every name of .NET and by numbers of Linux.</summary>
internal sealed class OptionSequence : SocketSequence
{
    private const int Steps = 25;

    private static readonly (int Level, int Name)[] RawOptions =
    [
        (1, 2), (1, 3), (1, 5), (1, 6), (1, 9), (1, 10), (1, 13), (1, 19), (1, 30), (1, 38), (1, 39), (1, 9999), (9999, 1),
        (0, 1), (0, 2), (0, 8), (0, 10), (0, 11), (0, 24), (0, 33), (0, 34),
        (6, 1), (6, 3), (6, 4), (6, 5), (6, 6), (6, 18), (6, 23), (6, 25), (6, 9999),
        (41, 16), (41, 18), (41, 19), (41, 23), (41, 25), (41, 26), (41, 49), (41, 62),
    ];

    protected override void Call()
    {
        (AddressFamily family, SocketType type) = Pick(
            (AddressFamily.InterNetwork, SocketType.Stream), (AddressFamily.InterNetworkV6, SocketType.Stream),
            (AddressFamily.InterNetwork, SocketType.Dgram), (AddressFamily.InterNetworkV6, SocketType.Dgram),
            (AddressFamily.Unix, SocketType.Stream));
        Socket socket = Create(family, type);
        (socket.SendBufferSize, socket.ReceiveBufferSize) = (10_000, 10_000);
        bool isBound = family != AddressFamily.Unix && Pick(true, false);
        Do("Create", $"{family} {type} {isBound}", () => (isBound ? socket : null)?.Bind(AnyPort));
        for (int step = 0; step < Steps; step++)
        {
            Pick<Action<Socket>>(UseName, UseName, UseName, UseNumbers, UseNumbers, UseOther)(socket);
        }
    }

    private int Value() => Pick(0, 1, 1, 2, 5, 127, 128, 255, 256, 32_767, 32_768, 60_000, -1, -2);

    private void UseName(Socket socket)
    {
        (Level level, Name name, int value) = (Pick(Enum.GetValues<Level>()), Pick(Enum.GetValues<Name>()), Value());
        if ((level, name) is (Level.Socket, Name.Debug or Name.ReceiveLowWater) or (Level.IP or Level.IPv6, Name.MulticastInterface)
            or (Level.IP, Name.IPOptions or (>= Name.AddSourceMembership and <= Name.UnblockSource))
            || (socket.AddressFamily, name) is (AddressFamily.Unix, Name.ReuseAddress or Name.ExclusiveAddressUse))
        {
            return;
        }

        value = name is Name.SendBuffer or Name.ReceiveBuffer ? Math.Abs(value) : value;
        Ask($"Get {level} {name}", "", () => Show(socket.GetSocketOption(level, name)));
        Do($"Set {level} {name}", $"{value}", () => socket.SetSocketOption(level, name, value));
        Ask($"Get {level} {name}", "", () => Show(socket.GetSocketOption(level, name)));
    }

    private void UseNumbers(Socket socket)
    {
        ((int level, int name), int value, int length) = (Pick(RawOptions), Value(), Pick(4, 4, 4, 4, 1, 8));
        byte[] bytes = [.. BitConverter.GetBytes(value), 3, 0, 0, 0], result = new byte[Pick(4, 4, 4, 1, 8)];
        Do($"SetRaw {level} {name}", $"{value} {length}", () => socket.SetRawSocketOption(level, name, bytes.AsSpan(0, length)));
        Ask($"GetRaw {level} {name}", $"{result.Length}", () => Show(result, socket.GetRawSocketOption(level, name, result)));
    }

    private void UseOther(Socket socket)
    {
        (IOControlCode code, byte[] output, int value) = (Pick(Enum.GetValues<IOControlCode>()), new byte[Pick(0, 4, 12)], Value());
        bool isOn = Pick(true, false);
        Pick<Action>(
            () => Ask($"Control {code}", $"{output.Length}", () => Show(output, socket.IOControl(code, new byte[12], output))),
            () => Do("SetLinger", $"{isOn} {value}", () => socket.LingerState = new LingerOption(isOn, value)),
            () => Ask("GetLinger", "", () => Show(socket.LingerState)),
            () => Ask("Properties", "", () => string.Join(' ', ResultOf(() => socket.NoDelay), ResultOf(() => socket.Ttl),
                ResultOf(() => socket.DontFragment), ResultOf(() => socket.MulticastLoopback), socket.EnableBroadcast, socket.DualMode)))();
    }

    private static object? Show(object? value) => value is LingerOption linger ? (linger.Enabled, linger.LingerTime) : value;
}
