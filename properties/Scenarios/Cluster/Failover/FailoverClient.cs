using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Failover;

/// <summary>
/// A client that writes continuously, and measures its outage around a crash: the longest gap between two acknowledgements, up to the first
/// write that began after the crash. A response that was in transit when the leader died does not end the outage.
/// </summary>
internal sealed class FailoverClient(World world, ClientOptions options)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private TimeSpan? _crashedAt;
    private TimeSpan _lastAcknowledged;
    private TimeSpan _silence;

    public long Acknowledged { get; private set; }

    /// <summary>True until a write that began after the crash is acknowledged.</summary>
    public bool IsWaiting => _crashedAt is not null;

    /// <summary>The longest gap between acknowledgements around the last crash.</summary>
    public TimeSpan Silence => _silence;

    public void Crashed()
    {
        _crashedAt = world.Now;
        _silence = TimeSpan.Zero;
    }

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var client = new GraphClient(platform, options);
        Random random = platform.Random.Get("workload");
        var command = new GraphCommand(new CreateNode(LabelSet.Of("written"), PropertyMap.Empty));
        try
        {
            while (true)
            {
                await WriteAsync(client, command, stop);
                await platform.Clock.DelayAsync(Pause * (0.5 + random.NextDouble()), stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The end of the benchmark.
        }

        await client.StopAsync();
    }

    private async Task WriteAsync(GraphClient client, GraphCommand command, CancellationToken stop)
    {
        TimeSpan calledAt = world.Now;
        try
        {
            await client.WriteAsync(command, stop);
        }
        catch (Exception exception) when (exception is OutcomeUnknownException or TimeoutException)
        {
            world.Count("client.gave-up");
            return;
        }

        Acknowledged++;
        if (_crashedAt is { } crashedAt)
        {
            TimeSpan silence = world.Now - _lastAcknowledged;
            _silence = silence > _silence ? silence : _silence;
            _crashedAt = calledAt > crashedAt ? null : _crashedAt;
        }

        _lastAcknowledged = world.Now;
    }
}
