// Negative controls for connection behaviour that is specific to Linux and .NET: each behaviour occurs, and breaks a program that assumes
// an ideal network.

using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using Xunit;

namespace SimGraph.Tests.Simulation.Network;

public sealed class LinuxFaultTests
{
    private const int Always = 1_000_000;

    [Fact]
    public void A_mute_client_blocks_a_server_that_has_no_handshake_timeout()
    {
        RunResult result = NetworkRun.Run(new NetworkFaultOptions { MutePartsPerMillion = Always }, async run =>
        {
            await using IConnection mute = (await run.TryConnectAsync(10))!;
            await using IConnection accepted = await run.Listener.AcceptAsync(CancellationToken.None);
            await accepted.WriteAsync(new byte[3], CancellationToken.None);
            Assert.Equal(3, await run.ReadAsync(mute, new byte[8], 1));
            await mute.WriteAsync(new byte[3], CancellationToken.None);
            Assert.Null(await run.ReadAsync(accepted, new byte[8], 12 * 3600));
        });
        Assert.Equal(1, result.Faults["network.mute"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_reply_is_lost_when_its_connection_is_disposed_with_a_pending_read(bool resets)
    {
        var late = new NetworkFaultOptions { StallPartsPerMillion = Always };
        NetworkRun.Run(
            late,
            async run =>
            {
                Task<int> next = run.Far.ReadAsync(new byte[8], CancellationToken.None).AsTask();
                await run.Far.WriteAsync(new byte[3], CancellationToken.None);
                await run.Far.DisposeAsync();
                await Assert.ThrowsAsync<NetworkException>(() => next);
                if (resets)
                {
                    NetworkException failure = await Assert.ThrowsAsync<NetworkException>(() => run.ReadAsync(run.Near, new byte[8], 60));
                    Assert.Equal(NetworkError.Reset, failure.Error);
                }
                else
                {
                    Assert.Equal(3, await run.ReadAsync(run.Near, new byte[8], 60));
                }
            },
            network: NetworkRun.Exact with { PendingReadResets = resets });
    }

    [Fact]
    public void A_writer_that_relies_on_the_kernel_detects_a_dead_peer_after_fifteen_minutes()
    {
        RunResult result = NetworkRun.Run(NetworkFaultOptions.None.WithLinuxRetransmission(), async run =>
        {
            run.Server.PowerLoss();
            await run.Near.WriteAsync(new byte[3], CancellationToken.None);
            Assert.Null(await run.ReadAsync(run.Near, new byte[8], 900));
            await Assert.ThrowsAsync<NetworkException>(() => run.ReadAsync(run.Near, new byte[8], 400));
        });
        Assert.Equal(1, result.Faults["network.give-up"]);
    }
}
