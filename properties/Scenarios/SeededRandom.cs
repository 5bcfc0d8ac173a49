using SimGraph.Simulation.Choices;

namespace SimGraph.Properties;

/// <summary>A seeded random generator. If each draw were a world choice, it would cost as much as the step that it decides.</summary>
internal sealed class SeededRandom(int seed) : ChoiceRandom
{
    private ulong _state = StableHash.Mix((ulong)seed);

    protected override uint Draw(uint bound) => (uint)(((Draw64() >> 32) * bound) >> 32);

    protected override ulong Draw64() => StableHash.Mix(_state += 0x9E3779B97F4A7C15);
}
