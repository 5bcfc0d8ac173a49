using System.Net;
using System.Net.Sockets;

namespace SimGraph.Tests.Interception.Conformance;

/// <summary>Stream sockets bind, listen, connect and accept in any order. They connect only to addresses that the sequence holds.</summary>
internal sealed class OpeningSequence : SocketSequence
{
    private const int Steps = 16, Addresses = 2;

    private readonly List<Socket> _sockets = [], _served = [], _shutDown = [], _hasBlocked = [];
    private EndPoint[] _addresses = [];
    private AddressFamily _family;

    protected override void Call()
    {
        _family = Pick(AddressFamily.InterNetwork, AddressFamily.InterNetworkV6, AddressFamily.Unix);
        _addresses = _family != AddressFamily.Unix ? [Reserve(), Reserve()]
            : [new UnixDomainSocketEndPoint($"{Folder}/a"), new UnixDomainSocketEndPoint($"\0{Folder}/b")];
        _sockets.AddRange(Enumerable.Range(0, 4).Select(_ => Create(_family, SocketType.Stream)));
        Ask("Family", "", () => _family);
        for (int step = 0; step < Steps; step++)
        {
            int index = Random.Next(_sockets.Count);
            Pick<Action<int, Socket>>(Serve, Connect, Connect, Accept, Inspect, Inspect, Finish)(index, _sockets[index]);
            Settle();
        }
    }

    // A bound socket that does not listen keeps the port from other programs, and lets the sequence bind it again.
    private EndPoint Reserve()
    {
        Socket holder = Create(_family, SocketType.Stream);
        holder.Bind(AnyPort);
        return holder.LocalEndPoint!;
    }

    // Without an address of the sequence, a socket would listen on every interface. What TCP does if one listens after a shutdown, or
    // after a blocking connect that has failed, depends on the kernel's version.
    private void Serve(int index, Socket socket)
    {
        int address = Random.Next(Addresses);
        Do("Serve", $"{index} {address}", () =>
        {
            socket.Bind(_addresses[address]);
            _served.Add(socket);
            if (_family == AddressFamily.Unix || !(_hasBlocked.Contains(socket) || _shutDown.Contains(socket)))
            {
                socket.Listen();
            }
        });
    }

    // Whether a socket that has a port of the sequence can connect depends on the earlier connections of that port.
    private void Connect(int index, Socket socket)
    {
        (int number, int kind) = (Random.Next(Addresses), Random.Next(3));
        EndPoint address = _addresses[number];
        if (!_served.Contains(socket))
        {
            Do(kind == 0 ? "Connect" : kind == 1 ? "ConnectAsync" : "ConnectWithoutBlocking", $"{index} {number}", () =>
            {
                _hasBlocked.AddRange(kind == 0 ? [socket] : []);
                socket.Blocking = kind != 2;
                (kind == 1 ? () => Await(socket.ConnectAsync(address)) : (Action)(() => socket.Connect(address)))();
            });
            ResultOf(() => socket.Poll(-1, SelectMode.SelectWrite));
            AskReadiness($"{index}", socket);
        }
    }

    // A listener that was shut down is readable without a connection.
    private void Accept(int index, Socket socket)
    {
        bool isAsync = Pick(true, false) && !_shutDown.Contains(socket);
        Ask("Accept", $"{index} {isAsync}", () =>
        {
            socket.Blocking = false;
            bool isReady = socket.Poll(0, SelectMode.SelectRead);
            _sockets.Add(Own(isAsync && isReady ? Await(socket.AcceptAsync()) : socket.Accept()));
            return (_sockets[^1].Blocking, _sockets[^1].Connected, socket.LocalEndPoint!.Equals(_sockets[^1].LocalEndPoint));
        });
    }

    private void Inspect(int index, Socket socket) => Pick<Action>(
        () => AskReadiness($"{index}", socket),
        () => Ask("Available", $"{index}", () => socket.Available),
        () => Ask("State", $"{index}", () => (socket.Connected, socket.IsBound, socket.RemoteEndPoint is null)),
        () => Ask("Error", $"{index}", () => (SocketError)socket.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!),
        () => Ask("Handle", $"{index}", () => socket.SafeHandle.IsInvalid),
        () => Ask("Send", $"{index}", () => socket.Send(Array.Empty<byte>())),
        () => Ask("File", "", () => File.Exists($"{Folder}/a")),
        () => Ask("Receive", $"{index}", () =>
        {
            socket.Blocking = false;
            return socket.Receive(new byte[1]);
        }))();

    private void Finish(int index, Socket socket)
    {
        SocketShutdown how = Pick(Enum.GetValues<SocketShutdown>());
        Pick<Action>(
            () => Do($"Shutdown{how}", $"{index}", () =>
            {
                _shutDown.Add(socket);
                socket.Shutdown(how);
            }),
            () => Do("Dispose", $"{index}", socket.Dispose),
            () => Do("Renew", $"{index}", () =>
            {
                socket.Dispose();
                _sockets[index] = Create(_family, SocketType.Stream);
            }))();
    }
}
