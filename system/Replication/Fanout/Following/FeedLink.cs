// The sockets with which a replica follows one member: a SUB for entries, a DEALER for reports and requests. Each has one task that
// receives; the loop alone sends. Closing ends the tasks first, then the sockets.
//
// A member publishes under one topic, the name of its cluster. A connecting SUB subscribes to every topic, and so learns from the first
// beat which cluster the member belongs to.

using System.Text;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Messaging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;

namespace SimGraph.Replication.Fanout.Following;

/// <summary>Connects a read replica with a source. Owned by the replica's loop.</summary>
internal sealed class FeedLink
{
    private const int OtherClusterBytesMax = 100;

    private readonly INameResolver _names;
    private readonly ReadReplicaOptions _options;
    private readonly byte[] _topic;
    private readonly int _number;
    private readonly Mailbox<FollowInput> _inbox;
    private readonly FanoutCounters _counters;
    private readonly TaskScope _scope;
    private readonly IMessageSocket _subscriber;
    private readonly IMessageSocket _dealer;

    private FeedLink(
        IPlatform platform, ReadReplicaOptions options, FanoutSource source, int number, Mailbox<FollowInput> inbox,
        FanoutCounters counters, TaskScope owner)
    {
        _names = platform.Names;
        _options = options;
        _topic = FanoutTopic.Of(options.ClusterId);
        _number = number;
        _inbox = inbox;
        _counters = counters;
        Source = source;
        OpenedAt = platform.Clock.Elapsed();
        _scope = owner.CreateChild("link");
        var sockets = new MessageSocketOptions { SendHighWaterMark = options.HighWaterMark, ReceiveHighWaterMark = options.HighWaterMark };
        _subscriber = platform.Messaging.Open(MessageSocketKind.Subscriber, sockets);
        _dealer = platform.Messaging.Open(
            MessageSocketKind.Dealer, sockets with { Identity = Encoding.UTF8.GetBytes($"r/{options.Name}") });
    }

    public FanoutSource Source { get; }

    public TimeSpan OpenedAt { get; }

    /// <summary>Opens a link. Leaves nothing open when it fails.</summary>
    /// <exception cref="NetworkException">The address cannot be bound.</exception>
    public static async Task<FeedLink> OpenAsync(
        IPlatform platform,
        ReadReplicaOptions options,
        FanoutSource source,
        int number,
        Mailbox<FollowInput> inbox,
        FanoutCounters counters,
        TaskScope owner,
        CancellationToken cancellationToken)
    {
        var link = new FeedLink(platform, options, source, number, inbox, counters, owner);
        try
        {
            await link.BeginAsync(cancellationToken);
            return link;
        }
        catch
        {
            await link.CloseAsync();
            throw;
        }
    }

    /// <summary>Sends to the member without blocking; the payload is dropped if it cannot be queued.</summary>
    public async Task SendAsync(byte[] payload, CancellationToken cancellationToken) =>
        await _dealer.TrySendAsync(new Message(payload), cancellationToken);

    public async Task CloseAsync()
    {
        try
        {
            await _scope.StopAsync(_options.StopLimit);
        }
        finally
        {
            await _subscriber.DisposeAsync();
            await _dealer.DisposeAsync();
        }
    }

    private async Task BeginAsync(CancellationToken cancellationToken)
    {
        if (_options.BindAddress is { } address)
        {
            await _subscriber.SubscribeAsync(_topic, cancellationToken);
            await _subscriber.BindAsync(address, cancellationToken);
        }
        else
        {
            await _subscriber.SubscribeAsync(default, cancellationToken);
            await _subscriber.ConnectAsync(Source.PublishAddress, cancellationToken);
            _scope.Run("name", FindNameAsync);
        }

        await _dealer.ConnectAsync(Source.ControlAddress, cancellationToken);
        _scope.Run("subscribe", ReceiveEntriesAsync);
        _scope.Run("control", ReceiveAnswersAsync);
    }

    /// <summary>
    /// The sockets resolve the name themselves and retry. This lookup only serves to report a name that does not resolve.
    /// </summary>
    private async Task FindNameAsync(CancellationToken cancellationToken)
    {
        try
        {
            await _names.ResolveAsync(Source.PublishAddress.Host, cancellationToken);
        }
        catch (NetworkException exception)
        {
            await PostObstacleAsync(exception.Message, cancellationToken);
        }
    }

    private async Task ReceiveEntriesAsync(CancellationToken cancellationToken)
    {
        bool isOfCluster = _options.BindAddress is not null;
        while (true)
        {
            Message message = await _subscriber.ReceiveAsync(cancellationToken);
            if (message.Count == 2 && message[0].Span.SequenceEqual(_topic))
            {
                isOfCluster = true;
                if (!await _inbox.PostAsync(new FollowInput(message[1], IsControl: false, _number, null), cancellationToken))
                {
                    return;
                }
            }
            else if (isOfCluster || message.Count != 2)
            {
                _counters.Malformed();
            }
            else
            {
                await PostObstacleAsync(
                    $"it publishes the cluster '{ClusterOf(message[0].Span)}', and this replica follows '{_options.ClusterId}'; --cluster "
                        + "names the one to follow",
                    cancellationToken);
                return;
            }
        }
    }

    private static string ClusterOf(ReadOnlySpan<byte> topic)
    {
        ReadOnlySpan<byte> name = topic.EndsWith("/"u8) ? topic[..^1] : topic;
        return Encoding.UTF8.GetString(name[..Math.Min(name.Length, OtherClusterBytesMax)]);
    }

    private async Task PostObstacleAsync(string obstacle, CancellationToken cancellationToken) =>
        await _inbox.PostAsync(new FollowInput(default, IsControl: false, _number, null, obstacle), cancellationToken);

    private async Task ReceiveAnswersAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            Message message = await _dealer.ReceiveAsync(cancellationToken);
            var answer = new FollowInput(message[message.Count - 1], IsControl: true, _number, null);
            if (message.Count > 2)
            {
                _counters.Malformed();
            }
            else if (!await _inbox.PostAsync(message.Count == 1 ? answer : answer with { History = message[0] }, cancellationToken))
            {
                return;
            }
        }
    }
}
