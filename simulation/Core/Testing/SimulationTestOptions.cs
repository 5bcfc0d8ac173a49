using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Testing;

/// <summary>The options of a <see cref="SimulationTest"/>.</summary>
public sealed record SimulationTestOptions
{
    /// <summary>The network of a scenario that is a function. Default: it has latency, and no faults but those of the test.</summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>How many faults a scenario draws; one of <see cref="Profiles"/>. A scenario that is a function ignores it.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>How long the plan of a failed run is shrunk; zero for not at all. Default 5 seconds.</summary>
    public TimeSpan ShrinkTime { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How many runs at a time, each on a thread of its own. Default: the number of cores.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    internal void Validate()
    {
        ArgumentNullException.ThrowIfNull(Network);
        Profiles.Check(Profile);
        ArgumentOutOfRangeException.ThrowIfLessThan(ShrinkTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1);
    }
}
