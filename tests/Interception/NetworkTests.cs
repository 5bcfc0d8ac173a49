using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class NetworkTests
{
    [Fact]
    public void A_poll_without_a_timeout_takes_about_a_microsecond() => Runs.Passing(static _ =>
    {
        using var socket = new UdpClient(port: 5000);
        DateTime start = DateTime.UtcNow;
        Assert.All(Enumerable.Range(0, 2000), _ => Assert.False(socket.Client.Poll(0, SelectMode.SelectRead)));
        Assert.InRange((DateTime.UtcNow - start).TotalMilliseconds, 1, 10);
        return Task.CompletedTask;
    });

    [Fact]
    public void A_multicast_datagram_reaches_only_the_members_of_its_group() => Runs.Passing(static async (world, _) =>
    {
        var group = new IPEndPoint(IPAddress.Parse("239.1.2.3"), 7);
        List<string> reached = [];
        foreach (string name in (string[])["member", "stranger"])
        {
            world.AddMachine(name, new MachineOptions()).Boot(async (_, stop) =>
            {
                using var socket = new UdpClient(group.Port);
                socket.JoinMulticastGroup(name == "member" ? group.Address : IPAddress.Parse("239.9.9.9"));
                await socket.ReceiveAsync(stop);
                reached.Add(Dns.GetHostName());
            });
        }

        await Task.Delay(100);
        using var sender = new UdpClient();
        await sender.SendAsync(new byte[1], group);
        await Task.Delay(100);
        await world.Machines[1].StopAsync(TimeSpan.FromSeconds(1));
        Assert.Equal(["member"], reached);
    });

    [Fact]
    public void A_sender_without_loopback_does_not_hear_itself() => Runs.Passing(static async _ =>
    {
        var group = new IPEndPoint(IPAddress.Parse("239.1.2.3"), 7);
        using var socket = new UdpClient(group.Port) { MulticastLoopback = false };
        socket.JoinMulticastGroup(group.Address);
        await socket.SendAsync(new byte[1], group);
        socket.MulticastLoopback = true;
        await socket.SendAsync(new byte[2], group);
        Assert.Equal(2, (await socket.ReceiveAsync()).Buffer.Length);
    });

    [Fact]
    public void A_larger_buffer_holds_more_datagrams() => Runs.Passing(static async _ =>
    {
        using var socket = new UdpClient(new IPEndPoint(IPAddress.Loopback, 7)) { Client = { ReceiveBufferSize = 1 << 20 } };
        int received = 0;
        for (int i = 0; i < 1000; i++)
        {
            await socket.SendAsync(new byte[1], new IPEndPoint(IPAddress.Loopback, 7));
        }

        for (; socket.Available > 0; received++)
        {
            await socket.ReceiveAsync();
        }

        Assert.Equal(1000, received);
    });

    [Theory]
    [InlineData("urgent data")]
    [InlineData("socket option 13 of")]
    public void What_Linux_has_and_a_machine_lacks_is_refused(string feature)
    {
        Violation refusal = Runs.Failing(_ =>
        {
            using var pair = new HostedPrograms.Oracle.Connection();
            (feature is "urgent data" ? () => pair.Client.Send([1], SocketFlags.OutOfBand)
                : (Action)(() => pair.Client.SetRawSocketOption(6, 13, "cubic"u8)))();
            return Task.CompletedTask;
        });

        Assert.Contains(feature, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_connect_tries_each_address_of_a_name() => Runs.Passing(static async (world, _) =>
    {
        world.AddMachine("a", new MachineOptions()).Boot(static (_, stop) => Task.Delay(Timeout.Infinite, stop));
        world.AddMachine("b", new MachineOptions()).Boot(static async (_, stop) =>
        {
            using var listener = new TcpListener(IPAddress.Any, 80);
            listener.Start();
            await Task.Delay(Timeout.Infinite, stop);
        });
        world.Network.Names.Set("both", "a", "b");
        await Task.Delay(10_000);
        using Socket client = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await client.ConnectAsync("both", 80);
        Assert.Equal(("[::ffff:10.0.0.2]:80", true), ($"{client.RemoteEndPoint}", client.NoDelay));

        using var parallel = new SocketAsyncEventArgs { RemoteEndPoint = new DnsEndPoint("both", 80) };
        var done = new TaskCompletionSource();
        parallel.Completed += (_, _) => done.SetResult();
        bool isPending = Socket.ConnectAsync(SocketType.Stream, ProtocolType.Tcp, parallel, ConnectAlgorithm.Parallel);
        await (isPending ? done.Task : Task.CompletedTask);
        using Socket? winner = parallel.ConnectSocket;
        Assert.Equal("10.0.0.2:80", $"{winner?.RemoteEndPoint}");
    });

#pragma warning disable SYSLIB5007 // The class is experimental.
    [Fact]
    public void A_TLS_session_uses_its_simulated_socket() => Runs.Passing(static async _ =>
    {
        using X509Certificate2 certificate = HostedPrograms.Certificates.Create("server");
        using var forServer = TlsContext.CreateServer(new SslServerAuthenticationOptions { ServerCertificate = certificate });
        using var forClient = TlsContext.CreateClient(new SslClientAuthenticationOptions { TargetHost = "server" });
        using var pair = new HostedPrograms.Oracle.Connection();
        pair.Client.Blocking = pair.Server.Blocking = false;
        using TlsSocketSession server = new(pair.Server.SafeHandle), client = new(new(pair.Client.Handle, ownsHandle: false));
        server.SetContext(forServer);
        client.SetContext(forClient);
        for (List<TlsSocketSession> shaking = [client, server]; shaking is [var next, ..]; await Task.Delay(1))
        {
            TlsOperationStatus status = next.Handshake();
            shaking = status == TlsOperationStatus.Complete ? shaking[1..] : [.. shaking[1..], next];
            if (status == TlsOperationStatus.NeedsCertificateValidation)
            {
                next.SetRemoteCertificateValidationResult(SslPolicyErrors.None);
            }
        }

        byte[] received = new byte[10];
        Assert.Equal((TlsOperationStatus.Complete, 6), (client.Write("secret"u8, out int sent), sent));
        Assert.True(pair.Server.Available > sent);
        Assert.Equal((TlsOperationStatus.Complete, 6), (server.Read(received, out int count), count));
        Assert.Equal("secret"u8, received.AsSpan(0, count));
    });
#pragma warning restore SYSLIB5007

    [Theory]
    [InlineData("server")]
    [InlineData("client")]
    public void A_failure_names_a_listener_that_serves_only_localhost(string caller)
    {
        RunResult result = Runs.Of(async (world, _) =>
        {
            Task ConnectAsync(string name) => name == caller ? new TcpClient().ConnectAsync("server", 5000) : Task.CompletedTask;
            world.AddMachine("server", new MachineOptions()).Boot(async (_, stop) =>
            {
                using var listener = new TcpListener(IPAddress.Loopback, 5000);
                listener.Start();
                await ConnectAsync("server");
                await Task.Delay(Timeout.Infinite, stop);
            });
            await Task.Delay(100);
            await world.AddMachine("client", new MachineOptions()).Boot((_, _) => ConnectAsync("client")).Exited;
        });

        Assert.Contains("listen on 0.0.0.0:5000", result.Violation?.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_story_shows_the_commands_of_Redis()
    {
        static async Task ScenarioAsync(World world)
        {
            world.AddMachine("cache", new MachineOptions()).Boot(static async (_, stop) =>
            {
                using var listener = new TcpListener(IPAddress.Any, 6379);
                listener.Start();
                using Socket peer = await listener.AcceptSocketAsync(stop);
                await peer.ReceiveAsync(new byte[100], stop);
                await peer.SendAsync(":7\r\n"u8.ToArray(), stop);
                await Task.Delay(Timeout.Infinite, stop);
            });
            await Task.Delay(100);
            using var client = new TcpClient("cache", 6379);
            await client.Client.SendAsync("*2\r\n$4\r\nINCR\r\n$4\r\nhits\r\n"u8.ToArray());
            Assert.Equal(0, await client.Client.ReceiveAsync(new byte[100]));
        }

        var failure = Assert.Throws<SimulationFailedException>(static () => SimulationTest.Run(static (world, _) => ScenarioAsync(world)));
        Assert.Contains("INCR hits", failure.Message, StringComparison.Ordinal);
    }
}
