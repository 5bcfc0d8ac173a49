using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Fanout;

/// <summary>
/// Watches a read replica that must catch up. A slow one gets minutes, but one that does nothing fails sooner: the writers continue
/// meanwhile, which would make each failing run, and so the search for its cause, many times as expensive.
/// </summary>
internal sealed class ReplicaStall(World world, FanoutFollower follower)
{
    public const string Check = "fanout.no-convergence";

    private const string ChunkProbe = "fanout.state-receive.step";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private (ulong Applied, long Chunks) _progress;
    private TimeSpan _progressAt = world.Now;

    /// <summary>Fails the run if the replica has applied no entry for too long, and no replica has received a chunk of a state.</summary>
    public bool Fails()
    {
        (ulong, long) progress = (follower.AppliedIndex, world.Probes.Snapshot().GetValueOrDefault(ChunkProbe).Hits);
        (_progress, _progressAt) = (progress, progress == _progress ? _progressAt : world.Now);
        if (world.Now - _progressAt <= Limit)
        {
            return false;
        }

        world.Fail(
            ViolationClass.Liveness, Check,
            $"{follower.Machine.Name} has applied no entry for {Limit.TotalSeconds:0} virtual seconds after it healed, although it lags");
        return true;
    }
}
