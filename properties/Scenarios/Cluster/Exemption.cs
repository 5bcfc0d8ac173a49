using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster;

/// <summary>A situation in which a check asks less of the database than it usually does. <see cref="Exemptions"/> lists them.</summary>
/// <param name="Name">Its counter is <c>exemption.NAME</c>: the number of runs that have used it.</param>
/// <param name="Reason">Why no system could do better, or what the manual says instead.</param>
internal sealed record Exemption(string Name, string Reason)
{
    public string Counter { get; } = $"exemption.{Name}";

    /// <summary>Returns the condition, and counts the run if it holds.</summary>
    public bool AppliesIf(bool condition, World world)
    {
        if (condition && world.CountOf(Counter) == 0)
        {
            world.Count(Counter);
        }

        return condition;
    }
}
