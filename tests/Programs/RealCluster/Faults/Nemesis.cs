// Kills one leader after another, under varying conditions. All decisions derive from the seed, but a real kernel determines the timing, so
// a seed reproduces the fault script and not the run. Between two kills, every node is up, all faults have ended, and a write has been
// acknowledged.

using System.Diagnostics;
using SimGraph.RealCluster.Processes;
using SimGraph.RealCluster.Work;

namespace SimGraph.RealCluster.Faults;

/// <summary>Injects the faults of a run.</summary>
internal sealed class Nemesis(RealClusterOptions options, ServerCluster cluster, Acknowledgements acknowledgements)
{
    private const int PlainPercent = 50;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(2);
    private static readonly DisturbanceKind[] Kinds =
        [.. Enum.GetValues<DisturbanceKind>().Where(static kind => kind != DisturbanceKind.None)];
    private readonly Random _random = new(options.Seed);

    /// <summary>Kills the leader once, and waits until the cluster has recovered.</summary>
    /// <exception cref="ClusterFailureException">The cluster did not recover in time.</exception>
    public async Task<KillRecord> KillAsync(CancellationToken cancellationToken)
    {
        // Always draw all values first, so that the script does not depend on the execution.
        bool isPlain = _random.Next(100) < PlainPercent;
        DisturbanceKind kind = Kinds[_random.Next(Kinds.Length)];
        int ordinal = _random.Next(1, options.Nodes);
        double amount = _random.NextDouble();
        TimeSpan before = options.ElectionTimeout * _random.NextDouble();
        TimeSpan lead =
            options.ElectionTimeout * _random.NextDouble() * (kind is DisturbanceKind.PauseLeader or DisturbanceKind.Isolation ? 4 : 1.5);
        TimeSpan after = options.ElectionTimeout * 3 * _random.NextDouble();
        TimeSpan down = options.ElectionTimeout * 2 * _random.NextDouble();

        ServerNode leader = await LeaderAsync(cancellationToken);
        await Task.Delay(before, cancellationToken);
        leader = cluster.Leader ?? leader;
        ServerNode other = cluster.Nodes[(leader.Number - 1 + ordinal) % options.Nodes];
        var disturbance = new Disturbance(cluster, isPlain || !IsSurvivable(kind) ? DisturbanceKind.None : kind, leader, other, amount);
        await disturbance.BeginAsync();
        if (disturbance.Kind != DisturbanceKind.None)
        {
            await Task.Delay(lead, cancellationToken);
        }

        ServerNode killed = cluster.Leader ?? leader;
        long moment = Stopwatch.GetTimestamp();
        await killed.KillAsync();
        if (disturbance.Kind != DisturbanceKind.None)
        {
            await Task.Delay(after, cancellationToken);
        }

        await disturbance.EndAsync();
        await Task.Delay(down, cancellationToken);
        await killed.StartAsync();
        await RecoveryAsync(moment, $"{after} after the kill of node {killed.Number} with {disturbance}", cancellationToken);
        return new KillRecord(killed.Number, disturbance.Kind, acknowledgements.TakeSilence(moment));
    }

    /// <summary>Waits until a write that began after the given timestamp is acknowledged.</summary>
    public async Task RecoveryAsync(long moment, string what, CancellationToken cancellationToken)
    {
        long since = Stopwatch.GetTimestamp();
        while (!acknowledgements.HasNewerThan(moment))
        {
            if (Stopwatch.GetElapsedTime(since) > options.RecoveryTimeout)
            {
                throw new ClusterFailureException($"no write is acknowledged within {options.RecoveryTimeout}, {what}");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    public async Task<ServerNode> LeaderAsync(CancellationToken cancellationToken)
    {
        long since = Stopwatch.GetTimestamp();
        while (true)
        {
            if (cluster.Leader is { } leader)
            {
                return leader;
            }

            if (Stopwatch.GetElapsedTime(since) > options.RecoveryTimeout)
            {
                throw new ClusterFailureException($"no node leads within {options.RecoveryTimeout}");
            }

            await Task.Delay(PollInterval, cancellationToken);
        }
    }

    // A three-node cluster would lose its majority through a second kill.
    private bool IsSurvivable(DisturbanceKind kind) => kind != DisturbanceKind.KillFollower || options.Nodes > 3;
}
