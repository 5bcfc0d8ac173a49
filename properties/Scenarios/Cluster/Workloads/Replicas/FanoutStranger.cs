// A publisher of a newer version, as during an upgrade. It publishes at the index and term that each read replica expects next, with an
// entry kind that this version does not know. It answers no requests, so replicas switch away from it. Fault model: a peer that is correct
// but not understood.

using SimGraph.Replication.Fanout;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

internal sealed class FanoutStranger(Machine machine, IReadOnlyList<FanoutFollower> followers)
{
    private const LogEntryKind Unknown = (LogEntryKind)200;
    private static readonly TimeSpan PublishInterval = TimeSpan.FromMilliseconds(100);

    public Machine Machine => machine;

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using IMessageSocket socket = platform.Messaging.Open(MessageSocketKind.Publisher, new MessageSocketOptions());
        byte[] topic = FanoutTopic.Of(Cluster.ClusterUnderTest.ClusterId);
        await socket.BindAsync(PublisherComponent.Source(machine.Name).PublishAddress, stop);
        while (true)
        {
            await platform.Clock.DelayAsync(PublishInterval, stop);
            foreach (FanoutFollower follower in followers)
            {
                LogPosition applied = follower.Replica?.Status.Applied ?? default;
                byte[] entry = new EntryMessage(0, new LogEntry(applied.Index + 1, applied.Term, Unknown, default)).Encode();
                await socket.SendAsync(new Message(topic, entry), stop);
            }
        }
    }
}
