using SimGraph.Simulation.States;

namespace SimGraph.Properties.Consensus.Search;

/// <summary>The states of a <see cref="RoundCluster"/>.</summary>
/// <param name="bounds">The size, and the bounds on rounds.</param>
/// <param name="script">Collects the commands of a data-driven test that makes the same moves.</param>
internal sealed class RoundSpace(SearchBounds bounds, List<string>? script = null) : IStateSpace<RoundCluster, Round>
{
    public RoundCluster Initial() => RoundCluster.Settled(bounds, new StateCopy(), script);

    public IEnumerable<Round> Steps(RoundCluster state) => state.Rounds();

    public RoundCluster Next(RoundCluster state, Round step) => state.After(step) ?? state;

    public void Check(RoundCluster state)
    {
        // The checker has seen each operation of the round, and has thrown at a violation.
    }

    public bool IsGoal(RoundCluster state) => state.HasCommitted;

    public ulong Fingerprint(RoundCluster state) => state.Hash();
}
