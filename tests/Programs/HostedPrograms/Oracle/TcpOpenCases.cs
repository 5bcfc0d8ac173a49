using System.Net;
using System.Net.Sockets;
using static SimGraph.HostedPrograms.Oracle.Connection;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Binding, listening, connecting and options.</summary>
internal static class TcpOpenCases
{
    public static async Task ARefusedConnect()
    {
        using Socket closed = Create(), first = Create(), second = Create(), third = Create();
        closed.Bind(AnyPort);
        Print("blocking", () => first.Connect(closed.LocalEndPoint!));
        await PrintAsync("async", () => second.ConnectAsync(closed.LocalEndPoint!));
        third.Blocking = false;
        Print("non-blocking", () => third.Connect(closed.LocalEndPoint!));
        WaitFor(third, SelectMode.SelectWrite);
        Print("readiness", () => ReadinessOf(third));
        Print("error", () => (SocketError)(int)third.GetSocketOption(SocketOptionLevel.Socket, SocketOptionName.Error)!);
    }

    public static void AnUnconnectedSocket()
    {
        using Socket socket = Create();
        Print("readiness", () => ReadinessOf(socket));
        Print("send", () => socket.Send("a"u8));
        Print("receive", () => socket.Receive(new byte[1]));
        Print("shutdown", () => socket.Shutdown(SocketShutdown.Both));
        Print("end points", () => (socket.LocalEndPoint, socket.RemoteEndPoint));
    }

    public static void AConnectedSocket()
    {
        using var pair = new Connection();
        Print("connect", () => pair.Client.Connect(pair.Server.LocalEndPoint!));
        Print("bind", () => pair.Client.Bind(AnyPort));
        Print("listen", () => pair.Client.Listen());
    }

    public static void AddressInUse()
    {
        using Socket first = Create(), second = Create(), third = Create(), neighbor = Create();
        first.Bind(AnyPort);
        var address = (IPEndPoint)first.LocalEndPoint!;
        Print("bind before the listen", () => second.Bind(address));
        first.Listen();
        Print("second listen", () => second.Listen());
        Print("bind after the listen", () => third.Bind(address));
        Print("wildcard", () => third.Bind(new IPEndPoint(IPAddress.Any, address.Port)));
        Print("other address", () => neighbor.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.2"), address.Port)));
        Print("its listen", () => neighbor.Listen());
        using Socket client = Create();
        client.Connect(neighbor.LocalEndPoint!);
        using Socket accepted = neighbor.Accept();
        Print("accepted at", () => (((IPEndPoint)accepted.LocalEndPoint!).Address, ReadinessOf(first)));
        first.Close();
        Print("listen after the close", () => second.Listen());
    }

    public static void ReuseAddressSharesAPort()
    {
        using Socket first = Create(), second = Create();
        first.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        second.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        first.Bind(AnyPort);
        first.Listen();
        Print("bind", () => second.Bind(first.LocalEndPoint!));
        Print("listen", () => second.Listen());
    }

    public static void AListenerAcceptsOnlyAtItsAddress()
    {
        using Socket listener = Listen(), other = Create(), client = Create();
        other.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.2"), ((IPEndPoint)listener.LocalEndPoint!).Port));
        Print("connect", () => client.Connect(other.LocalEndPoint!));
    }

    public static async Task AFullBacklogDelaysAConnect()
    {
        using Socket listener = Listen(backlog: 0), first = Create(), second = Create();
        first.Connect(listener.LocalEndPoint!);
        WaitFor(listener, SelectMode.SelectRead);
        Print("send before the accept", () => first.Send("abc"u8));
        using var cancellation = new CancellationTokenSource(10);
        await PrintAsync("second connect", () => second.ConnectAsync(listener.LocalEndPoint!, cancellation.Token).AsTask());
        using Socket accepted = listener.Accept();
        Print("receive", () => accepted.Receive(new byte[5]));
    }

    public static void EndPointsAgree()
    {
        using Socket listener = Listen(), client = Create();
        client.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.3"), 0));
        EndPoint bound = client.LocalEndPoint!;
        client.Connect(listener.LocalEndPoint!);
        using Socket accepted = listener.Accept();
        Print("client", () => (bound.Equals(client.LocalEndPoint), bound.Equals(accepted.RemoteEndPoint)));
        Print("server", () => accepted.LocalEndPoint!.Equals(client.RemoteEndPoint));
        using var pair = new Connection();
        Print("unbound client", () => ((IPEndPoint)pair.Server.RemoteEndPoint!).Address);
    }

    public static void DualMode()
    {
        using Socket listener = new(SocketType.Stream, ProtocolType.Tcp), dual = new(SocketType.Stream, ProtocolType.Tcp), plain = Create();
        listener.Bind(AnyPort);
        listener.Listen();
        int port = ((IPEndPoint)listener.LocalEndPoint!).Port;
        Print("IPv4 bind", () => plain.Bind(new IPEndPoint(IPAddress.Loopback, port)));
        foreach (Socket client in (Socket[])[plain, dual])
        {
            client.Connect(IPAddress.Loopback, port);
            using Socket accepted = listener.Accept();
            Print("addresses", () => (((IPEndPoint)client.LocalEndPoint!).Address, ((IPEndPoint)accepted.RemoteEndPoint!).Address));
        }
    }

    public static async Task AConnectCarriesData()
    {
        using Socket listener = Listen(), client = Create();
        using var call = new SocketAsyncEventArgs { RemoteEndPoint = listener.LocalEndPoint };
        var done = new TaskCompletionSource();
        call.SetBuffer("abc"u8.ToArray());
        call.Completed += (_, _) => done.SetResult();
        await (client.ConnectAsync(call) ? done.Task : Task.CompletedTask);
        using Socket accepted = await listener.AcceptAsync();
        Console.WriteLine($"{call.SocketError} {accepted.Receive(new byte[5])}");
    }

    public static void OptionsReadBack()
    {
        using Socket socket = Create();
        Print("defaults", Describe);
        (socket.NoDelay, socket.Ttl, socket.ReceiveBufferSize, socket.SendBufferSize) = (true, 7, 20_000, 30_000);
        socket.LingerState = new LingerOption(enable: true, seconds: 5);
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        socket.SetRawSocketOption(optionLevel: 1, optionName: 9, BitConverter.GetBytes(1));
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 42);
        socket.SetRawSocketOption(optionLevel: 6, optionName: 18, BitConverter.GetBytes(900));
        Print("set", Describe);
        Print("sizes", () => (socket.Ttl, socket.ReceiveBufferSize, socket.SendBufferSize));
        Print("raw", () => (Raw(6, 1), Raw(6, 4), Raw(6, 18)));
        socket.Bind(AnyPort);
        socket.Listen();
        using Socket client = Create();
        client.Connect(socket.LocalEndPoint!);
        using Socket accepted = socket.Accept();
        Print("inherited", () => (accepted.NoDelay, accepted.LingerState!.LingerTime, Get(SocketOptionName.AcceptConnection)));

        string Describe() => $"{socket.NoDelay} {socket.LingerState!.Enabled} {socket.LingerState.LingerTime} {socket.ExclusiveAddressUse} "
            + $"{Get(SocketOptionName.KeepAlive)} {Get(SocketOptionName.ReuseAddress)} {Get(SocketOptionName.Type)}";

        object? Get(SocketOptionName name) => socket.GetSocketOption(SocketOptionLevel.Socket, name);

        int Raw(int level, int name)
        {
            byte[] value = new byte[sizeof(int)];
            socket.GetRawSocketOption(level, name, value);
            return BitConverter.ToInt32(value);
        }
    }

    public static void ASocketIsCreatedFromAHandle()
    {
        using var pair = new Connection();
        using var copy = new Socket(new SafeSocketHandle(pair.Client.Handle, ownsHandle: false));
        Print("copy", () => (copy.AddressFamily, copy.SocketType, copy.ProtocolType, copy.Connected, copy.Send("a"u8)));
    }
}
