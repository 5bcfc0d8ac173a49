using SimGraph.Properties.Cluster.Faults;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Workloads.Maneuvers;

/// <summary>Stops a leader, and checks that it hands over. A plan with this maneuver tolerates no other fault.</summary>
internal sealed class HandoverManeuver(World world, TimeProvider clock, ClusterUnderTest cluster, ClusterFaultPlayer faults)
{
    public async Task<bool> PlayAsync(ClusterNode leader, PlannedManeuver maneuver, CancellationToken cancellationToken)
    {
        ulong term = cluster.Elections.NewestTerm;
        List<Machine> ended = [leader.Machine];
        if (maneuver.Kind == ManeuverKind.LeaderStopsAsFollowerFails
            && cluster.Voters.Where(node => node != leader).MaxBy(node => cluster.Logs.LastOf(node.Id).Index) is { } best)
        {
            best.IsHeldDown = true;
            best.Machine.PowerLoss();
            ended.Add(best.Machine);
        }

        bool hasMajority = cluster.HasMajority(node => node != leader && node.Machine.IsOn);
        TimeSpan limit = leader.Options.ElectionTimeout / 2;
        Task stopped = faults.HoldAndStopAsync(leader.Machine);
        bool hasWaited = await clock.TryDelayAsync(limit, cancellationToken);
        if (hasWaited && hasMajority && cluster.Commits.At(cluster.Commits.Newest).Term <= term)
        {
            world.Fail(
                ViolationClass.Liveness, "liveness.no-handover",
                $"n{leader.Id} was stopped as the leader of term {term}, and {limit.TotalSeconds:0.###} s later no successor has committed",
                "a leader hands over before it stops.");
        }

        await stopped;
        await faults.RecoverAsync(ended, maneuver.Duration - limit, cancellationToken);
        return hasMajority;
    }
}
