using System.Net;
using System.Net.Sockets;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Two UDP sockets, and a third whose port refuses their datagrams because it is connected to itself.</summary>
internal sealed class DatagramSequence : SocketSequence
{
    private const int Steps = 20, Largest = 65_507;

    private Socket[] _all = [];
    private IPEndPoint[] _addresses = [];
    private bool _hasSentLargest;

    protected override void Call()
    {
        AddressFamily family = Pick(AddressFamily.InterNetwork, AddressFamily.InterNetwork, AddressFamily.InterNetworkV6);
        _all = [.. Enumerable.Range(0, 3).Select(_ => Create(family, SocketType.Dgram))];
        Array.ForEach(_all, static socket => socket.Bind(AnyPort));
        _addresses = [.. _all.Select(static socket => (IPEndPoint)socket.LocalEndPoint!)];
        _all[2].Connect(_addresses[2]);
        Ask("Family", "", () => family);
        for (int step = 0; step < Steps; step++)
        {
            int index = Random.Next(2);
            Pick<Action<int, Socket>>(Send, Send, Receive, Receive, Change)(index, _all[index]);
            Settle();
        }
    }

    // How many of the largest datagrams fit into a buffer depends on the kernel's version.
    private void Send(int index, Socket socket)
    {
        int to = Pick(1 - index, 1 - index, index, 2);
        int size = Pick(0, 1, 3, 10, 10, _hasSentLargest ? 9 : Largest, Largest + 1, 70_000);
        _hasSentLargest |= size == Largest;
        byte[] bytes = [.. Bytes(Math.Min(size, 10)), .. new byte[Math.Max(0, size - 10)]];
        (string name, Func<int> send) = Pick<(string, Func<int>)>(
            ("SendTo", () => socket.SendTo(bytes, _addresses[to])),
            ("SendToAsync", () => Await(socket.SendToAsync(bytes, _addresses[to]))),
            ("SendToAddress", () => socket.SendTo(bytes, SocketFlags.None, _addresses[to].Serialize())),
            ("Send", () => socket.Send(bytes)),
            ("SendList", () => socket.Send([bytes[..(size / 2)], bytes[(size / 2)..]])));
        Ask(name, $"{index} {to} {size}", () => send());
    }

    // A call may block only if it has something to return. After a shutdown, a socket is readable without that.
    private void Receive(int index, Socket socket)
    {
        byte[] buffer = new byte[Pick(0, 1, 5, 20)];
        SocketFlags flags = Pick(SocketFlags.None, SocketFlags.None, SocketFlags.None, SocketFlags.Peek, SocketFlags.Truncated);
        EndPoint sender = new IPEndPoint(Pick(IPAddress.Any, _addresses[0].Address), 0);
        (string name, bool isAsync, Func<object> receive) = Pick<(string, bool, Func<object>)>(
            ("Receive", false, () => socket.Receive(buffer, flags)),
            ("ReceiveList", false, () => socket.Receive([new byte[1], buffer], flags)),
            ("ReceiveFrom", false, () => (socket.ReceiveFrom(buffer, flags, ref sender), NameOf(sender))),
            ("ReceiveMessageFrom", false, () => (socket.ReceiveMessageFrom(buffer, ref flags, ref sender, out IPPacketInformation packet),
                flags, NameOf(sender), packet.Address, packet.Interface)),
            ("ReceiveAsync", true, () => Await(socket.ReceiveAsync(buffer, flags))),
            ("ReceiveFromAsync", true, () => Await(socket.ReceiveFromAsync(buffer, flags, sender)) is var one
                ? (one.ReceivedBytes, NameOf(one.RemoteEndPoint)) : default),
            ("ReceiveMessageFromAsync", true, () => Await(socket.ReceiveMessageFromAsync(buffer, flags, sender)) is var one
                ? (one.ReceivedBytes, one.SocketFlags, NameOf(one.RemoteEndPoint), one.PacketInformation.Address,
                    one.PacketInformation.Interface) : default));
        bool isReady = socket.Available > 0 || socket.Poll(0, SelectMode.SelectError);
        Ask(name, $"{index} {buffer.Length} {flags} {sender}", () =>
        {
            socket.Blocking = isReady;
            return isAsync && !isReady ? "nothing" : $"{receive()} {Convert.ToHexString(buffer)}";
        });
    }

    private void Change(int index, Socket socket)
    {
        (int to, SocketShutdown how) = (Random.Next(3), Pick(Enum.GetValues<SocketShutdown>()));
        Pick<Action>(
            () => Do("Connect", $"{index} {to}", () => socket.Connect(_addresses[to])),
            () => Do("ConnectAsync", $"{index} {to}", () => Await(socket.ConnectAsync(_addresses[to]))),
            () => AskReadiness($"{index}", socket),
            () => AskReadiness($"{index}", socket),
            () => Ask("Available", $"{index}", () => socket.Available),
            () => Ask("Connected", $"{index}", () => (socket.Connected, NameOf(socket.RemoteEndPoint))),
            () => Ask("Error", $"{index}", () => (SocketError)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!),
            () => Do($"Shutdown{how}", $"{index}", () => socket.Shutdown(how)))();
    }

    private string NameOf(EndPoint? address) => Array.IndexOf(_addresses, address) is >= 0 and int index ? $"socket {index}"
        : address is IPEndPoint other ? $"{other.Address} {Array.FindIndex(_addresses, one => one.Port == other.Port)}" : "none";
}
