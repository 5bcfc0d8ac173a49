using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>What the checkers of elections and commits need from a run, so that they also serve three nodes under Coyote.</summary>
internal interface ICheckedWorld
{
    TimeSpan Now { get; }

    /// <summary>Reports a violation, optionally with the rule that it breaks.</summary>
    void Fail(ViolationClass violationClass, string name, string message, string? rule = null);

    void Count(string counter);
}

/// <summary>A simulated run.</summary>
internal sealed class CheckedWorld(World world) : ICheckedWorld
{
    public TimeSpan Now => world.Now;

    public void Fail(ViolationClass violationClass, string name, string message, string? rule = null) =>
        world.Fail(violationClass, name, message, rule);

    public void Count(string counter) => world.Count(counter);
}
