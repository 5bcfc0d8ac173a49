using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Testing;

/// <summary>The options of a <see cref="SimulationTest"/>.</summary>
public sealed record SimulationTestOptions
{
    /// <summary>
    /// The network for a scenario given as a function. By default it has latency, but only the faults that the test injects.
    /// </summary>
    public NetworkOptions Network { get; init; } = new();

    /// <summary>The fault profile; one of <see cref="Profiles"/>. In a function, it sets how often random faults strike.</summary>
    public string Profile { get; init; } = Profiles.Swarm;

    /// <summary>
    /// The time limit for shrinking the plan of a failed run; zero to skip shrinking. Default 5 seconds. With built programs or servers,
    /// that default grows to the time of 20 runs, up to two minutes.
    /// </summary>
    public TimeSpan ShrinkTime { get; init; } = FailureAnalysis.DefaultShrinkTime;

    /// <summary>
    /// The number of seeds that <c>Run</c> tries, from 1 upwards. Default: as many as fit into a fixed amount of work.
    /// </summary>
    public long? Seeds { get; init; }

    /// <summary>The number of concurrent runs, each on its own thread. Default: the number of cores.</summary>
    public int Jobs { get; init; } = Environment.ProcessorCount;

    /// <summary>
    /// Whether <c>Run</c> checks that seeds give the same runs in a new process, which invokes the test again. Default true. Turn it off
    /// if the test has effects outside its scenario that must not happen twice, or calls <c>Run</c> very often.
    /// </summary>
    public bool RepeatsInNewProcess { get; init; } = true;

    /// <exception cref="ArgumentException">A value is out of its range.</exception>
    internal void Validate()
    {
        ArgumentNullException.ThrowIfNull(Network);
        Profiles.Check(Profile);
        ArgumentOutOfRangeException.ThrowIfLessThan(ShrinkTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(Jobs, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(Seeds ?? 1, 1, nameof(Seeds));
    }
}
