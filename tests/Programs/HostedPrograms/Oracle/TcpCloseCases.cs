using System.Net.Sockets;
using static SimGraph.HostedPrograms.Oracle.Connection;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>The ways in which a TCP connection ends.</summary>
internal static class TcpCloseCases
{
    public static void BytesSentBeforeACloseArrive()
    {
        using var pair = new Connection();
        long sent = Fill(pair.Client);
        pair.Client.Close();
        Print("all arrive", () => CountToEnd(pair.Server) == sent);
        Print("again", () => pair.Server.Receive(new byte[1]));
        Print("readiness", () => ReadinessOf(pair.Server));
    }

    public static void SendToAClosedPeer()
    {
        using var pair = new Connection();
        pair.Client.Close();
        Print("receive", () => pair.Server.Receive(new byte[1]));
        Print("first send", () => pair.Server.Send("a"u8));
        WaitFor(pair.Server, SelectMode.SelectError);
        Print("readiness", () => ReadinessOf(pair.Server));
        Print("receive", () => pair.Server.Receive(new byte[1]));
        Print("second send", () => pair.Server.Send("b"u8));
        Print("third send", () => pair.Server.Send("c"u8));
        Print("connected", () => pair.Server.Connected);
    }

    public static void ShutdownOfSending()
    {
        using var pair = new Connection();
        pair.Client.Send("abc"u8);
        pair.Client.Shutdown(SocketShutdown.Send);
        Print("peer receives", () => CountToEnd(pair.Server));
        Print("peer sends", () => pair.Server.Send("de"u8));
        pair.Server.Shutdown(SocketShutdown.Send);
        Print("receive", () => CountToEnd(pair.Client));
        Print("send", () => pair.Client.Send("f"u8));
        Print("empty send", () => pair.Client.Send(ReadOnlySpan<byte>.Empty));
        Print("shutdown again", () => pair.Client.Shutdown(SocketShutdown.Both));
    }

    public static void ShutdownOfReceiving()
    {
        using var pair = new Connection();
        pair.Server.Send("abc"u8);
        WaitFor(pair.Client, SelectMode.SelectRead);
        pair.Client.Shutdown(SocketShutdown.Receive);
        Print("receive", () => CountToEnd(pair.Client));
        Print("send", () => pair.Client.Send("d"u8));
        Print("peer receives", () => pair.Server.Receive(new byte[5]));
    }

    public static void DataAfterAFullShutdownResets()
    {
        using var pair = new Connection();
        pair.Client.Shutdown(SocketShutdown.Both);
        Print("receive", () => CountToEnd(pair.Server));
        Print("first send", () => pair.Server.Send("a"u8));
        WaitFor(pair.Server, SelectMode.SelectError);
        Print("second send", () => pair.Server.Send("b"u8));
    }

    public static void CloseWithUnreadDataResets()
    {
        using var pair = new Connection();
        pair.Client.Send("abc"u8);
        WaitFor(pair.Server, SelectMode.SelectRead);
        pair.Server.Close();
        Print("receive", () => pair.Client.Receive(new byte[1]));
        Print("receive again", () => pair.Client.Receive(new byte[1]));
        Print("send", () => pair.Client.Send("d"u8));
    }

    public static void LingerZeroResets()
    {
        using var pair = new Connection();
        pair.Client.Send("abc"u8);
        WaitFor(pair.Server, SelectMode.SelectRead);
        pair.Client.LingerState = new LingerOption(enable: true, seconds: 0);
        pair.Client.Close();
        WaitFor(pair.Server, SelectMode.SelectError);
        Print("earlier bytes", () => pair.Server.Receive(new byte[5]));
        Print("send", () => pair.Server.Send("d"u8));
        Print("send again", () => pair.Server.Send("d"u8));
        Print("receive", () => pair.Server.Receive(new byte[5]));
    }

    public static void CloseWithoutTimeoutResets()
    {
        using var pair = new Connection();
        pair.Client.Close(timeout: 0);
        Print("receive", () => pair.Server.Receive(new byte[1]));
    }

    public static void LingerWaitsForDelivery()
    {
        using var pair = new Connection();
        pair.Client.LingerState = new LingerOption(enable: true, seconds: 3_600);
        pair.Client.Send("abc"u8);
        pair.Client.Close();
        Print("available after the close", () => pair.Server.Available);
        Print("receive", () => CountToEnd(pair.Server));
    }

    public static async Task DisposeDuringAnAsyncReceiveResets()
    {
        using var pair = new Connection();
        Task pending = pair.Client.ReceiveAsync(new byte[1]);
        pair.Client.Dispose();
        await PrintAsync("pending", () => pending);
        Print("peer", () => pair.Server.Receive(new byte[1]));
    }

    public static async Task AResetEndsPendingCalls()
    {
        using var pair = new Connection();
        Task receiving = pair.Client.ReceiveAsync(new byte[1]);
        pair.Server.Close(timeout: 0);
        await PrintAsync("receive", () => receiving);

        using var full = new Connection();
        Task sending = Task.Run(async () =>
        {
            for (byte[] block = new byte[100_000]; ;)
            {
                await full.Client.SendAsync(block);
            }
        });
        WaitFor(full.Server, SelectMode.SelectRead);
        full.Server.Close();
        await PrintAsync("send", () => sending);
    }

    public static void DisposeEndsBlockedCalls()
    {
        using Socket listener = Listen();
        DisposeDuring("accept", listener, () => listener.Accept().Dispose());
        using Connection first = new(), second = new();
        DisposeDuring("receive", first.Client, () => first.Client.Receive(new byte[1]));
        DisposeDuring("send", second.Client, () =>
        {
            for (byte[] block = new byte[100_000]; ;)
            {
                second.Client.Send(block);
            }
        });
    }

    public static void ClosingAListenerResetsItsBacklog()
    {
        using Socket listener = Listen(), client = Create();
        client.Connect(listener.LocalEndPoint!);
        WaitFor(listener, SelectMode.SelectRead);
        listener.Close();
        Print("receive", () => client.Receive(new byte[1]));
    }

    public static void StreamsWrapErrors()
    {
        using var pair = new Connection();
        using var stream = new NetworkStream(pair.Client);
        pair.Server.Close(timeout: 0);
        Print("read", stream.ReadByte);
        Print("write", () => stream.WriteByte(1));
    }

    public static void DisconnectEndsTheStream()
    {
        using var pair = new Connection();
        pair.Client.Disconnect(reuseSocket: false);
        Print("peer", () => CountToEnd(pair.Server));
        Print("send", () => pair.Client.Send("a"u8));
    }
}
