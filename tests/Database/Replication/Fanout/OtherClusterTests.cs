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

public sealed class OtherClusterTests
{
    [Theory]
    [InlineData("other", false)]
    [InlineData("simgraph/other", false)]
    [InlineData("simgraph", true)]
    public void No_request_is_sent_to_a_member_that_publishes_another_cluster(string cluster, bool expectsRequest)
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

            using var deadline = Deadline.After(serverPlatform.Clock, TimeSpan.FromSeconds(1), CancellationToken.None);
            Exception? silence = await Record.ExceptionAsync(async () => await router.ReceiveAsync(deadline.Token));
            Assert.Equal(expectsRequest, silence is null);
            Assert.Equal(expectsRequest ? 9ul : 0, replica.Status.Known);
            Assert.Equal(!expectsRequest, replica.Status.Obstacle?.Contains($"'{cluster}'", StringComparison.Ordinal) ?? false);
            await replica.StopAsync();
            await client.StopAsync(Worlds.StopTimeout);
        });
        Assert.Null(result.Violation);
    }
}
