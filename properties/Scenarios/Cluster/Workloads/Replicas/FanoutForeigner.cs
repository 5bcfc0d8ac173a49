// A member of a cluster with another name, which a read replica is configured with by accident. Its log is further ahead. A replica must
// not even ask it, because the answers of an older member do not name their cluster.

using System.Text;
using SimGraph.Replication.Fanout;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

internal sealed class FanoutForeigner(Machine machine)
{
    private static readonly LogPosition Last = new(1_000_000, 1_000_000);
    private static readonly TimeSpan BeatInterval = TimeSpan.FromMilliseconds(100);

    public Machine Machine => machine;

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        await using IMessageSocket publisher = platform.Messaging.Open(MessageSocketKind.Publisher, new MessageSocketOptions());
        await using IMessageSocket router = platform.Messaging.Open(MessageSocketKind.Router, new MessageSocketOptions());
        await using var tasks = new TaskScope(platform.Tasks, "foreigner");
        await publisher.BindAsync(PublisherComponent.Source(machine.Name).PublishAddress, stop);
        await router.BindAsync(PublisherComponent.Source(machine.Name).ControlAddress, stop);
        tasks.Run("listen", token => ListenAsync(router, token));
        while (true)
        {
            await platform.Clock.DelayAsync(BeatInterval, stop);
            await publisher.SendAsync(new Message(FanoutTopic.Of("foreign"), new BeatMessage(1, Last).Encode()), stop);
        }
    }

    private async Task ListenAsync(IMessageSocket router, CancellationToken cancellationToken)
    {
        Message message = await router.ReceiveAsync(cancellationToken);
        machine.World.Fail(
            ViolationClass.Safety, "fanout.other-cluster-asked",
            $"{Encoding.UTF8.GetString(message[0].Span)} sent a request to a member of a cluster with another name");
    }
}
