using SimGraph.Posix;
using SimGraph.Posix.Sockets;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Tests.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Hosting.Sockets;

/// <summary>By default the server probes after 10 idle seconds, 3 times every 2 seconds, and a fault begins after 25 seconds.</summary>
public sealed class KeepAliveTests
{
    private static readonly NetworkFaultOptions Silence = new() { SilencePartsPerMillion = 1_000_000 };

    [Theory]
    [InlineData("power loss", 0, ErrorNumber.TimedOut, 36)]
    [InlineData("partition", 0, ErrorNumber.TimedOut, 36)]
    [InlineData("isolation", 0, ErrorNumber.TimedOut, 36)]
    [InlineData("silence", 0, ErrorNumber.TimedOut, 36)]
    [InlineData("reboot", 0, ErrorNumber.ConnectionReset, 30)]
    [InlineData("half open", 0, ErrorNumber.ConnectionReset, 30)]
    [InlineData("short partition", 0, 0, null)]
    [InlineData("pause", 0, 0, null)]
    [InlineData("crash", 0, 0, null)]
    [InlineData("power loss", 13, ErrorNumber.TimedOut, 34)]
    [InlineData("unacknowledged bytes", 50, ErrorNumber.TimedOut, 75)]
    public void Each_fault_ends_a_connection_at_the_time_that_its_options_give(string fault, int userTimeout, int error, int? second) =>
        NetworkRun.Run(NetworkFaultOptions.None, async run =>
        {
            (TcpSocket client, TcpSocket server) = await ConnectAsync(run, keepsAlive: true);
            server[SocketOption.UserTimeout] = userTimeout * 1000;
            await run.PassAsync(24);
            await InjectAsync(run, fault, client, server);
            await run.PassAsync(3600);
            Assert.Equal((error, second), (server.Error, (int?)((KernelProgram)server.Process).FailedAt?.TotalSeconds));
        });

    /// <summary>The real time follows from the number of probes that Linux sent, which does not depend on the machine's load.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1000)]
    [LinuxOnly("the real kernel is the reference")]
    public async Task A_dead_connection_ends_when_Linux_ends_it(int userTimeout)
    {
        (int idle, int interval, int count) = (2, 1, 2);
        int probes = await RealKeepAlive.CountProbesUntilTimeoutAsync(idle, interval, count, userTimeout);
        NetworkRun.Run(NetworkFaultOptions.None, async run =>
        {
            (_, TcpSocket server) = await ConnectAsync(run, keepsAlive: true);
            server[SocketOption.KeepAliveIdle] = idle;
            server[SocketOption.KeepAliveInterval] = interval;
            server[SocketOption.KeepAliveCount] = count;
            server[SocketOption.UserTimeout] = userTimeout;
            run.Client.PowerLoss();
            await run.PassAsync(3600);
            Assert.Equal(ErrorNumber.TimedOut, server.Error);
            Assert.Equal(idle + (probes * interval), (int?)((KernelProgram)server.Process).FailedAt?.TotalSeconds);
        });
    }

    [Fact]
    public void Without_keep_alive_a_dead_connection_stays_open() => NetworkRun.Run(NetworkFaultOptions.None, async run =>
    {
        (_, TcpSocket server) = await ConnectAsync(run, keepsAlive: false);
        run.Client.PowerLoss();
        await run.PassAsync(36_000);
        Assert.Equal(PollEvents.Out, server.Poll);
    });

    [Fact]
    public void An_idle_connection_costs_no_events()
    {
        Assert.Equal(Idle(keepsAlive: false).EventsFired, Idle(keepsAlive: true).EventsFired);

        static RunResult Idle(bool keepsAlive) => NetworkRun.Run(NetworkFaultOptions.None, async run =>
        {
            await ConnectAsync(run, keepsAlive);
            await run.PassAsync(3600);
        });
    }

    private static async Task InjectAsync(NetworkRun run, string fault, TcpSocket client, TcpSocket server)
    {
        int sent = 0;
        switch (fault)
        {
            case "power loss":
                run.Client.PowerLoss();
                break;
            case "partition":
                run.Network.Partition(run.Client, run.Server, PartitionDirection.FirstToSecond);
                break;
            case "isolation":
                run.Network.CutAll(run.Client);
                break;
            case "silence":
                run.Network.FaultOptions = Silence;
                client.Send([1], ref sent);
                break;
            case "reboot":
                run.Client.PowerLoss();
                await NetworkRun.BootAsync(run.Client);
                break;
            case "half open":
                run.Network.ResetConnections(run.Client);
                break;
            case "short partition":
                run.Network.Partition(run.Client, run.Server);
                await run.PassAsync(8);
                run.Network.HealAll();
                break;
            case "pause":
                run.Client.Pause();
                break;
            case "crash":
                run.Client.Crash();
                break;
            default:
                run.Client.PowerLoss();
                server.Send([1], ref sent);
                break;
        }
    }

    /// <summary>Takes one second, of which the handshake needs only the beginning.</summary>
    private static async Task<(TcpSocket Client, TcpSocket Server)> ConnectAsync(NetworkRun run, bool keepsAlive)
    {
        var shared = new SharedKernel(run.World, static () => { });
        var listener = new TcpSocket(new KernelProgram(run.Server, run.ServerPlatform, shared), isV6: false)
        {
            [SocketOption.KeepAlive] = keepsAlive ? 1 : 0,
            [SocketOption.KeepAliveIdle] = 10,
            [SocketOption.KeepAliveInterval] = 2,
            [SocketOption.KeepAliveCount] = 3,
        };
        var client = new TcpSocket(new KernelProgram(run.Client, run.ClientPlatform, shared), isV6: false);
        Assert.Equal(0, listener.Listen(backlog: 1));
        Assert.Equal(ErrorNumber.InProgress, client.Connect(SocketAddress.Of(false, MachineAddresses.Of(run.Server), listener.LocalPort)));
        await run.PassAsync(1);
        Assert.Equal(0, listener.Accept(out StreamSocket? accepted));
        return (client, (TcpSocket)accepted!);
    }
}
