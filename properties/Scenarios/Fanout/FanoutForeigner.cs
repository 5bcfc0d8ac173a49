// A member of another cluster that a read replica is configured with by accident. It answers every request, and its log is further ahead. A
// replica that accepts anything from it, whether an entry or just the news that more exist, is wrong from then on.

using SimGraph.Replication.Fanout;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Replication.Fanout.Wire;
using SimGraph.Runtime;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Fanout;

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
        try
        {
            await publisher.BindAsync(FixedCluster.Source(machine.Name).PublishAddress, stop);
            await router.BindAsync(FixedCluster.Source(machine.Name).ControlAddress, stop);
            tasks.Run("answer", token => AnswerAsync(router, token));
            while (true)
            {
                await platform.Clock.DelayAsync(BeatInterval, stop);
                await publisher.SendAsync(new Message(FanoutTopic.Of("foreign"), new BeatMessage(1, Last).Encode()), stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The run has ended.
        }
    }

    private static async Task AnswerAsync(IMessageSocket router, CancellationToken cancellationToken)
    {
        while (true)
        {
            Message message = await router.ReceiveAsync(cancellationToken);
            if (AnswerTo(message[1].Span) is { } answer)
            {
                await router.SendAsync(new Message(message[0], answer), cancellationToken);
            }
        }
    }

    private static byte[]? AnswerTo(ReadOnlySpan<byte> payload)
    {
        switch (FanoutReader.KindOf(payload))
        {
            case FanoutKind.Report:
                return new StandingMessage(ReportMessage.Decode(payload).Number, Last.Index, ReplicaHealth.Healthy).Encode();
            case FanoutKind.CatchUp:
                var wanted = CatchUpRequest.Decode(payload);
                return new EntriesMessage(wanted.Request, [new LogEntry(wanted.FromIndex, Last.Term, LogEntryKind.NoOperation, default)])
                    .Encode();
            default:
                return null;
        }
    }
}
