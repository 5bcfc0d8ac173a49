using SimGraph.Hosting.Native.Descriptors;
using SimGraph.Posix;
using SimGraph.Posix.Sockets;

namespace SimGraph.Hosting.Native.Sockets;

/// <summary>The calls that open and close connections.</summary>
internal static class SocketCalls
{
    private const int TypeBits = 0xF;
    private const int Stream = 1, Datagrams = 2, Raw = 3, Packets = 5;
    private const int Tcp = 6, Udp = 17;

    public static void Register(CallTable table)
    {
        table.Add("socket", Create);
        table.Add("socketpair", CreatePair);
        AddBlocking(table, "bind", static (call, socket) => BindAsync(call, socket, source: call.B, length: (int)call.C));
        Add(table, "listen", Listen);
        AddBlocking(table, "accept", static (call, socket) => AcceptAsync(call, socket, flags: 0));
        AddBlocking(table, "accept4", static (call, socket) => AcceptAsync(call, socket, call.D));
        AddBlocking(table, "connect", ConnectAsync);
        Add(table, "shutdown", Shutdown);
        Add(table, "getsockname", static (call, socket) => AddressArguments.Write(call, SocketAddress.Of(socket, false), call.B, call.C));
        Add(table, "getpeername", static (call, socket) => !socket.IsConnected ? -ErrorNumber.NotConnected
            : AddressArguments.Write(call, SocketAddress.Of(socket, ofPeer: true), call.B, call.C));
        Add(table, "setsockopt", static (call, socket) =>
            SocketOptions.Set(call, socket, level: (int)call.B, name: (int)call.C, address: call.D, length: (int)call.E));
        Add(table, "getsockopt", static (call, socket) =>
            SocketOptions.Get(call, socket, level: (int)call.B, name: (int)call.C, address: call.D, lengthAt: call.E));
        table.Add<RouteSocket>("bind setsockopt", static (_, _) => 0);
        table.Add<RouteSocket>("getsockname", static (call, socket) => AddressArguments.Write(call, socket.Address, call.B, call.C));
        SocketMessages.Register(table);
    }

    /// <summary>Handles a call whose first argument must be a socket.</summary>
    public static void AddBlocking(CallTable table, string name, Func<SystemCall, HostedSocket, ValueTask<long>> handler) =>
        table.AddBlocking(name, call => DescriptorCalls.FileOf(call) is HostedSocket socket and not UnixSocket { IsPipe: true }
            ? handler(call, socket)
            : new(DescriptorCalls.Mismatch(call, ErrorNumber.NotSocket)));

    private static void Add(CallTable table, string name, Func<SystemCall, HostedSocket, long> handler) =>
        AddBlocking(table, name, (call, socket) => new(handler(call, socket)));

    private static long Create(SystemCall call)
    {
        (int family, int type) = ((int)call.A, (int)call.B & TypeBits);
        OpenFile? socket = (family, type, (int)call.C) switch
        {
            (SocketAddress.FamilyV4 or SocketAddress.FamilyV6, Stream, 0 or Tcp) =>
                new TcpSocket(call.Program, family == SocketAddress.FamilyV6),
            (SocketAddress.FamilyV4 or SocketAddress.FamilyV6, Datagrams, 0 or Udp) =>
                new UdpSocket(call.Program, family == SocketAddress.FamilyV6),
            (SocketAddress.FamilyUnix, Stream or Datagrams or Packets, 0) => new UnixSocket(call.Program) { Type = type },
            (RouteSocket.Family, Datagrams or Raw, 0) => new RouteSocket(call.Program, call.Process.Id),
            _ => null,
        };
        return socket is not null ? DescriptorCalls.Open(call, socket, call.B & ~TypeBits)
            : family is SocketAddress.FamilyV4 or SocketAddress.FamilyV6 or SocketAddress.FamilyUnix ? -ErrorNumber.ProtocolNotSupported
            : -ErrorNumber.FamilyNotSupported;
    }

    private static long CreatePair(SystemCall call) =>
        (int)call.A == SocketAddress.FamilyUnix && ((int)call.B & TypeBits) is (Stream or Datagrams or Packets) and var type
            ? DescriptorCalls.OpenPair(call, UnixSocket.CreatePair(call.Program, type, call.Process.Id), call.D, call.B & ~TypeBits)
            : -ErrorNumber.NotSupported;

    private static async ValueTask<long> BindAsync(SystemCall call, HostedSocket socket, long source, int length)
    {
        int error = AddressArguments.Read(call, socket, source, length, out byte[] address);
        if (error == 0 && length == sizeof(short) && socket is UnixSocket unnamed)
        {
            unnamed.BindAutomatically();
            return 0;
        }

        return error != 0 ? -error : socket switch
        {
            TcpSocket tcp => -tcp.Bind(address),
            UdpSocket udp => -udp.Bind(address),
            UnixSocket { IsStream: true } unix => await BindAsync(call, unix, SocketAddress.ReadUnix(address)),
            _ => call.Program.Refuse(call, "a Unix socket that is not a stream"),
        };
    }

    private static ValueTask<long> BindAsync(SystemCall call, UnixSocket socket, string name) =>
        call.Program.Files.RunAsync(socket.Bind(name, PathOf(call, name), call.Process.Umask));

    private static string PathOf(SystemCall call, string name) =>
        name is [] or ['\0', ..] ? name : Path.Combine(call.Process.WorkingFolder, name);

    private static long Listen(SystemCall call, HostedSocket socket)
    {
        (socket as UnixSocket)?.Owner = call.Process.Id;
        int error = socket.Listen((int)call.B);
        if (error == 0)
        {
            call.Program.OnListen();
        }

        return -error;
    }

    private static async ValueTask<long> AcceptAsync(SystemCall call, HostedSocket socket, long flags)
    {
        if (socket is not StreamSocket listener || !DescriptorCalls.AreValid(flags))
        {
            return socket is UdpSocket ? -ErrorNumber.NotSupported : -ErrorNumber.InvalidArgument;
        }

        var wait = new SocketWait(call, socket, socket.ReceiveTimeout);
        while (!call.Process.Descriptors.IsFull)
        {
            long result = -listener.Accept(out StreamSocket? accepted);
            if (accepted is not null)
            {
                result = DescriptorCalls.Open(call, accepted, flags);
                _ = call.B == 0 ? 0 : AddressArguments.Write(call, SocketAddress.Of(accepted, ofPeer: true), call.B, call.C);
                return result;
            }

            if (result != -ErrorNumber.TryAgain || (result = await wait.UntilAsync(listener.CanAccept, "a connection")) != 0)
            {
                return result;
            }
        }

        return -ErrorNumber.TooManyOpenFiles;
    }

    private static async ValueTask<long> ConnectAsync(SystemCall call, HostedSocket socket)
    {
        int error = AddressArguments.Read(call, socket, call.B, (int)call.C, out byte[] address, mayBeUnspecified: socket is UdpSocket);
        if (error != 0 || socket is UdpSocket)
        {
            return -(error != 0 ? error : ((UdpSocket)socket).Connect(address));
        }

        var wait = new SocketWait(call, socket, socket.SendTimeout);
        if (socket is not TcpSocket tcp)
        {
            return await ConnectAsync(wait, (UnixSocket)socket, PathOf(call, SocketAddress.ReadUnix(address)), call.Process.Id);
        }

        error = tcp.Connect(address);
        long waited = tcp.IsConnecting ? await wait.UntilAsync(() => !tcp.IsConnecting, "a peer to answer") : -error;
        return waited == -ErrorNumber.TryAgain ? -error : waited == 0 && error != 0 ? -tcp.Connect(address) : waited;
    }

    private static async ValueTask<long> ConnectAsync(SocketWait wait, UnixSocket socket, string name, int owner)
    {
        socket.Owner = owner;
        long result;
        UnixSocket? listener;
        do
        {
            result = -socket.Connect(name, out listener);
        }
        while (result == -ErrorNumber.TryAgain
            && (result = await wait.UntilAsync(() => !listener!.IsBacklogFull, "a peer to accept")) == 0);

        return result;
    }

    private static long Shutdown(SystemCall call, HostedSocket socket)
    {
        const int Reads = 0, Writes = 1, Both = 2;
        int how = (int)call.B;
        int error = how is Reads or Writes or Both ? socket.Shutdown(how != Writes, how != Reads) : ErrorNumber.InvalidArgument;
        return error == 0 && socket is UdpSocket { IsConnected: false } ? -ErrorNumber.NotConnected : -error;
    }
}
