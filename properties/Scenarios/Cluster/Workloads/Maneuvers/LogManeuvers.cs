// Scripts that react to the state of the logs. A random script rarely produces the orders of events in which a consensus algorithm can lose
// an entry: leaders must change, or members stop, while entries are on only some disks. A maneuver knows from the nodes' reports which
// entries are on which disk, and acts in the step in which an entry arrives there. The usual checkers judge the result.

using SimGraph.Cluster.Consensus;
using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Maneuvers;

/// <summary>Plays the maneuvers of a plan, one after the other.</summary>
internal sealed class LogManeuvers(World world, IPlatform harness, ClusterPlan plan, ClusterUnderTest cluster, ClusterFaultPlayer faults)
{
    /// <summary>The event that reports a change of a node's log, commit index or role.</summary>
    public const string NodeChanged = "node-changed";

    private const int PatienceElectionTimeouts = 8;
    private const int VotersMin = 3;
    private const int CrawlPartsPerMillion = (1_000_000 / ClusterNode.CrawlFactor) - 1_000_000;

    private TimeSpan Patience => plan.ElectionTimeout * PatienceElectionTimeouts;

    private DurableLogs Logs => cluster.Logs;

    public async Task PlayAsync(CancellationToken cancellationToken)
    {
        TimeSpan start = world.Now;
        foreach (PlannedManeuver maneuver in plan.Maneuvers)
        {
            await harness.Clock.DelayAsync(start + maneuver.At - world.Now, cancellationToken);
            if (cluster.Leader is not { } leader || cluster.Nodes.Count < VotersMin || world.OmitsFaults)
            {
                continue;
            }

            world.CountFault($"maneuver.{maneuver.Kind}");
            world.Trace.Emit(
                TraceKind.Fault, leader.Machine, (long)maneuver.Kind, maneuver.Duration.Ticks,
                world.Trace.IsRecording ? maneuver.ToString() : null);
            bool isDone = maneuver.Kind switch
            {
                ManeuverKind.FormerLeaderReturns => await FormerLeaderReturnsAsync(leader, maneuver.Duration, cancellationToken),
                ManeuverKind.LeadersAlternate => await LeadersAlternateAsync(leader, maneuver.Duration, cancellationToken),
                ManeuverKind.SlowLeaderStays => await SlowLeaderStaysAsync(leader, maneuver.Duration, cancellationToken),
                ManeuverKind.LeaderMissesTwoTerms => await LeaderMissesTwoTermsAsync(leader, maneuver.Duration, cancellationToken),
                ManeuverKind.FollowerStopsWhileItWrites =>
                    await FollowerStopsWhileItWritesAsync(leader, maneuver.Duration, cancellationToken),
                ManeuverKind.LeaderStops or ManeuverKind.LeaderStopsAsFollowerFails =>
                    await new HandoverManeuver(world, harness.Clock, cluster, faults).PlayAsync(leader, maneuver, cancellationToken),
                _ => throw new InvalidOperationException($"no such maneuver: {maneuver.Kind}"),
            };
            if (isDone)
            {
                world.Count($"cluster.maneuver-completed.{maneuver.Kind}");
            }
        }
    }

    private async Task<bool> FormerLeaderReturnsAsync(ClusterNode former, TimeSpan duration, CancellationToken cancellationToken)
    {
        ulong term = cluster.Elections.NewestTerm;
        ClusterNode? successor = null;
        faults.CutPeerLinks(former);
        bool hasSuccessor = await HappensAsync(
            () =>
                cluster.Commits.At(cluster.Commits.Newest).Term > term && (successor = cluster.Leader) is not null && successor != former,
            () => Replace(former, by: successor!),
            cancellationToken);
        if (!hasSuccessor)
        {
            faults.HealPeerLinks(former);
            return false;
        }

        await faults.PlayAsync(new(MachineFaultKind.Crash, [successor!.Machine], duration), cancellationToken);
        faults.HealPeerLinks(successor!);
        return true;
    }

    private async Task<bool> LeadersAlternateAsync(ClusterNode first, TimeSpan duration, CancellationToken cancellationToken)
    {
        ulong firstTerm = cluster.Elections.NewestTerm;
        ClusterNode? second = null;
        faults.CutPeerLinks(first);

        // The second leader is cut off at its election, because it sends its first entry before that is on its own disk.
        bool alternates =
            await HappensAsync(() => HoldsAlone(first), static () => { }, cancellationToken) &&
            await HappensAsync(
                () => (second = LeaderAfter(firstTerm)) is not null, () => Replace(second!, by: first), cancellationToken) &&
            await ReplicateOldEntriesAsync(first, second!, firstTerm, cancellationToken);
        if (!alternates)
        {
            Rejoin(first, second);
            return false;
        }

        // Lets the acknowledgements arrive and be counted.
        await harness.Clock.DelayAsync(plan.HeartbeatInterval, cancellationToken);
        first.IsHeldDown = true;
        first.Machine.Crash();
        Rejoin(first, second);
        await faults.RecoverAsync([first.Machine], duration, cancellationToken);
        return true;
    }

    /// <summary>
    /// Lets the re-elected first leader replicate the entries of its old term, but none of its new term, until a majority holds them.
    /// </summary>
    private async Task<bool> ReplicateOldEntriesAsync(
        ClusterNode first, ClusterNode second, ulong firstTerm, CancellationToken cancellationToken)
    {
        var reached = new List<ClusterNode>();
        int wanted = cluster.Founders.Count / 2;
        while (reached.Count < wanted)
        {
            ClusterNode? next = null;
            bool isReached = await HappensAsync(
                () => Logs.LastOf(first.Id).Term > firstTerm && (next = cluster.Nodes.FirstOrDefault(IsNext)) is not null,
                () => world.Network.Partition(first.Machine, next!.Machine, PartitionDirection.FirstToSecond),
                cancellationToken);
            if (!isReached)
            {
                return false;
            }

            reached.Add(next!);
        }

        return true;

        bool IsNext(ClusterNode node)
        {
            LogPosition last = Logs.LastOf(node.Id);
            return node != first && node != second && !reached.Contains(node) &&
                last.Index > cluster.Commits.Newest && last.Term <= firstTerm && Logs.Holds(first.Id, last);
        }
    }

    private async Task<bool> SlowLeaderStaysAsync(ClusterNode former, TimeSpan duration, CancellationToken cancellationToken)
    {
        ulong term = cluster.Elections.NewestTerm;
        former.ClockCrawls = true;
        former.Machine.Clock.SetDrift(former.Machine, CrawlPartsPerMillion);
        faults.CutPeerLinks(former);
        try
        {
            bool hasSuccessor = await HappensAsync(
                () => cluster.Commits.At(cluster.Commits.Newest).Term > term, static () => { }, cancellationToken);
            await harness.Clock.DelayAsync(duration, cancellationToken);
            return hasSuccessor;
        }
        finally
        {
            former.Machine.Clock.SetDrift(former.Machine, partsPerMillion: 0);
            former.ClockCrawls = false;
            faults.HealPeerLinks(former);
        }
    }

    private async Task<bool> LeaderMissesTwoTermsAsync(ClusterNode first, TimeSpan duration, CancellationToken cancellationToken)
    {
        ulong term = cluster.Elections.NewestTerm;
        bool hasSuccessor = await StallUntilAsync(first, () => cluster.Commits.At(cluster.Commits.Newest).Term > term, cancellationToken);
        if (!hasSuccessor || cluster.Leader is not { } second || second == first)
        {
            return false;
        }

        ulong secondTerm = cluster.Elections.NewestTerm;
        Task<bool> hasThird = StallUntilAsync(first, () => LeaderAfter(secondTerm) is not null, cancellationToken);
        await Join.AllAsync([hasThird, faults.HoldAndStopAsync(second.Machine)]);
        await faults.RecoverAsync([second.Machine], duration / 2, cancellationToken);
        return await hasThird;
    }

    /// <summary>Renews a stall of a disk until the condition holds, and lets the last one run out. Returns false on a timeout.</summary>
    private async Task<bool> StallUntilAsync(ClusterNode node, Func<bool> condition, CancellationToken cancellationToken)
    {
        for (int left = PatienceElectionTimeouts; left > 0; left--)
        {
            await faults.PlayAsync(faults.Translate(MachineFaultKind.DiskStall, node.Machine, plan.ElectionTimeout), cancellationToken);
            if (await HappensAsync(condition, static () => { }, plan.ElectionTimeout / 2, cancellationToken))
            {
                return true;
            }
        }

        return false;
    }

    private async Task<bool> FollowerStopsWhileItWritesAsync(ClusterNode leader, TimeSpan duration, CancellationToken cancellationToken)
    {
        ClusterNode[] followers = [.. cluster.Voters.Where(node => node != leader && node.Machine.IsOn)];
        int needed = Quorum.Size(cluster.Voters.Count()) - 1;
        if (needed == 0 || followers.Length < needed)
        {
            return false;
        }

        ClusterNode decisive = followers[0];
        ClusterNode[] rest = followers[needed..];
        Array.ForEach(rest, faults.CutPeerLinks);

        // Shorter than the time after which a leader without a quorum steps down.
        TimeSpan stall = plan.ElectionTimeout / 2;
        decisive.Machine.Disk.StallFor(stall);
        bool waits = await HappensAsync(
            () => Logs.LastOf(leader.Id).Index > Logs.LastOf(decisive.Id).Index + 1, static () => { }, stall, cancellationToken);
        if (waits)
        {
            await harness.Clock.DelayAsync(plan.Network.LatencyBase * 2, cancellationToken);
            await faults.HoldAndStopAsync(decisive.Machine);
        }

        Array.ForEach(rest, faults.HealPeerLinks);
        await faults.RecoverAsync(waits ? [decisive.Machine] : [], duration, cancellationToken);
        return waits;
    }

    private Task<bool> HappensAsync(Func<bool> condition, Action action, CancellationToken cancellationToken) =>
        HappensAsync(condition, action, Patience, cancellationToken);

    /// <summary>Acts within the step of the node that makes the condition true. Returns false on a timeout.</summary>
    private async Task<bool> HappensAsync(Func<bool> condition, Action action, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using Deadline deadline = Deadline.After(harness.Clock, timeout, cancellationToken);
        try
        {
            await world.Trace.Triggers.WhenAsync(NodeChanged, TryAct, [.. cluster.Nodes.Select(static n => n.Machine)], deadline.Token);
            return true;
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            return false;
        }

        bool TryAct()
        {
            bool holds = condition();
            if (holds)
            {
                action();
            }

            return holds;
        }
    }

    /// <summary>Whether a node's last entry is on no other disk.</summary>
    private bool HoldsAlone(ClusterNode node)
    {
        LogPosition last = Logs.LastOf(node.Id);
        return cluster.Nodes.All(other => other == node || !Logs.Holds(other.Id, last));
    }

    private ClusterNode? LeaderAfter(ulong term) => cluster.Elections.NewestTerm > term ? cluster.Leader : null;

    /// <summary>Cuts one node off, and reconnects another one.</summary>
    private void Replace(ClusterNode gone, ClusterNode by)
    {
        faults.HealPeerLinks(by);
        faults.CutPeerLinks(gone);
    }

    private void Rejoin(ClusterNode first, ClusterNode? second)
    {
        faults.HealPeerLinks(first);
        if (second is not null)
        {
            faults.HealPeerLinks(second);
        }
    }
}
