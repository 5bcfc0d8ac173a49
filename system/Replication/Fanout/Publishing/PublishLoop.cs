using SimGraph.Replication.Fanout.Wire;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Messaging;

namespace SimGraph.Replication.Fanout.Publishing;

/// <summary>Sends the feed's items over every PUB: the one that binds, and those that connect to other data centres.</summary>
internal sealed class PublishLoop(PublishFeed feed, IReadOnlyList<IMessageSocket> publishers, ReplicaNode node, ReadOnlyMemory<byte> topic)
{
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (await feed.WaitAsync(cancellationToken))
        {
            while (feed.TryTake(out FeedItem item))
            {
                int tag = ClusterTag.Of(node.Cluster);
                await SendAsync(
                    item.Entry is { } entry ? new EntryMessage(tag, entry).Encode() : new BeatMessage(tag, item.Last).Encode(),
                    cancellationToken);
            }
        }
    }

    private async Task SendAsync(byte[] payload, CancellationToken cancellationToken)
    {
        var message = new Message(topic, payload);
        foreach (IMessageSocket publisher in publishers)
        {
            await publisher.SendAsync(message, cancellationToken);
        }
    }
}
