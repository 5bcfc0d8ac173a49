using System.Net;
using System.Net.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Interception;

public sealed class NetworkTests
{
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
