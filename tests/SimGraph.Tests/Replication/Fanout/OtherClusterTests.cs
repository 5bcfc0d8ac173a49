using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

/// <summary>A read replica whose source is a member of another cluster.</summary>
public sealed class OtherClusterTests
{
    [Theory]
    [InlineData("other", false)]
    [InlineData("simgraph/other", false)]
    [InlineData("simgraph", true)]
    public void Nothing_is_asked_of_a_member_that_publishes_another_cluster(string cluster, bool isAsked)
    {
        RunResult result = Worlds.Run(1, async (world, _) =>
        {
            (Machine server, IPlatform serverPlatform) = await Worlds.BootIdleAsync(world, "n1");
            (Machine client, IPlatform clientPlatform) = await Worlds.BootIdleAsync(world, "r1");
            await using IMessageSocket publisher = serverPlatform.Messaging.Open(MessageSocketKind.Publisher, new MessageSocketOptions());
            await using IMessageSocket router = serverPlatform.Messaging.Open(MessageSocketKind.Router, new MessageSocketOptions());
            NetworkAddress publish = await publisher.BindAsync(new NetworkAddress("n1", 9090), CancellationToken.None);
            NetworkAddress control = await router.BindAsync(new NetworkAddress("n1", 9091), CancellationToken.None);
            var replica = new ReadReplica(
                clientPlatform, new ReadReplicaOptions { Name = "r1", Sources = [new FanoutSource(publish, control)] });
            await replica.StartAsync(CancellationToken.None);

            var beat = new Message(System.Text.Encoding.UTF8.GetBytes($"{cluster}/"), new BeatMessage(1, new LogPosition(9, 1)).Encode());
            for (int i = 0; i < 30; i++)
            {
                await publisher.SendAsync(beat, CancellationToken.None);
                await serverPlatform.Clock.DelayAsync(TimeSpan.FromSeconds(1), CancellationToken.None);
            }

            using var patience = Deadline.After(serverPlatform.Clock, TimeSpan.FromSeconds(1), CancellationToken.None);
            Exception? silence = await Record.ExceptionAsync(async () => await router.ReceiveAsync(patience.Token));
            Assert.Equal(isAsked, silence is null);
            Assert.Equal(isAsked ? 9ul : 0, replica.Status.Known);
            Assert.Equal(!isAsked, replica.Status.Obstacle?.Contains($"'{cluster}'", StringComparison.Ordinal) ?? false);
            await replica.StopAsync();
            await client.StopAsync(Worlds.StopLimit);
        });
        Assert.Null(result.Violation);
    }
}
