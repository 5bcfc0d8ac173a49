using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks that work which consensus does not depend on, such as reading the state, can lag without causing an election.</summary>
internal sealed class StableLeader(World world, TimeProvider clock, ClusterUnderTest cluster)
{
    /// <summary>Any other fault of the run so far excuses an election.</summary>
    public async Task WatchAsync(TimeSpan duration, CancellationToken cancellationToken)
    {
        ulong term = cluster.Elections.NewestTerm;
        string leader = cluster.Leader?.Machine.Name ?? "the leader";

        // This task resumes late if the faults are held meanwhile.
        TimeSpan end = world.Now + duration;
        await clock.DelayAsync(duration, cancellationToken);
        bool hasEnded = term > 0 && cluster.Elections.HadEnded(term, end);
        if (hasEnded && !Exemptions.ElectionAfterOtherFault.AppliesIf(!world.FaultCounts.Keys.All(IsHarmless), world))
        {
            world.Fail(
                ViolationClass.Liveness, "election.while-state-stalls",
                $"the state of {leader} lagged for {duration.TotalSeconds:0.0} s, and nothing else was wrong, but term {term} ended\n"
                    + "Rule: a leader sends its heartbeats without waiting for its state.");
        }
    }

    private static bool IsHarmless(string fault) => fault is StarvedWork.ReadsCounter or "script.Starve";
}
