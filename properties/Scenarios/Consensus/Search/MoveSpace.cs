using SimGraph.Simulation.States;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>The moves that lead to a state. They take far less memory than its cores.</summary>
internal sealed record MovePath(MovePath? Before, Move Last, ulong Hash, bool HasCommitted);

/// <summary>The states of a <see cref="BoundedCluster"/>.</summary>
/// <param name="bounds">The bounds on events.</param>
/// <param name="script">Gets the commands of a data-driven test that makes the moves of the newest state.</param>
internal sealed class MoveSpace(SearchBounds bounds, List<string>? script = null) : IStateSpace<MovePath, Move>
{
    private readonly ObjectGraphHash _hash = new();

    public MovePath Initial() => ScheduleOf(new BoundedCluster(bounds, script), before: null, default);

    public IEnumerable<Move> Steps(MovePath state) => Replay(state).Moves();

    public MovePath Next(MovePath state, Move step)
    {
        script?.Clear();
        BoundedCluster cluster = Replay(state);
        cluster.Apply(step);
        return ScheduleOf(cluster, state, step);
    }

    // The checker has seen each operation of the move, and has thrown at a violation.
    public void Check(MovePath state) => bounds.OnState?.Invoke(Replay(state).Nodes);

    public bool IsGoal(MovePath state) => state.HasCommitted;

    public ulong Fingerprint(MovePath state) => state.Hash;

    private MovePath ScheduleOf(BoundedCluster cluster, MovePath? before, Move last) =>
        new(before, last, cluster.HashBy(_hash), cluster.HasCommitted);

    private BoundedCluster Replay(MovePath state)
    {
        if (state.Before is null)
        {
            return new BoundedCluster(bounds, script);
        }

        BoundedCluster cluster = Replay(state.Before);
        cluster.Apply(state.Last);
        return cluster;
    }
}
