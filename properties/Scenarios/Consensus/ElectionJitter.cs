using SimGraph.Simulation.Choices;

namespace SimGraph.Properties.Consensus;

/// <summary>
/// The random part of a node's election timeouts. Steps set it, because with a random stream, the removal of one step would change all
/// later timeouts.
/// </summary>
internal sealed class ElectionJitter : ChoiceRandom
{
    public int Percent { get; set; } = 50;

    /// <summary>Replaces <see cref="Percent"/> while the cluster must make progress, for which Raft needs random timeouts.</summary>
    public SeededRandom? Source { get; set; }

    protected override uint Draw(uint bound) => (uint)(Source?.Next((int)bound) ?? (bound * Math.Min(Percent, 99) / 100));

    protected override ulong Draw64() => throw new NotSupportedException("a core draws only whole ticks");
}
