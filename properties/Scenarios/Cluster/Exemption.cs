using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Cluster;

/// <summary>
/// A situation in which a run asks less of the database than it usually does. Either a check is weaker, as <see cref="Exemptions"/> lists,
/// or a fault or an operation is left out, as <see cref="Restrictions"/> lists.
/// </summary>
/// <param name="Name">Its counter is <c>KIND.NAME</c>: the number of runs that have used it.</param>
/// <param name="Reason">Why no system could do better, why the checker cannot judge the case, or what the manual says instead.</param>
/// <param name="Kind">The prefix of its counter.</param>
internal sealed record Exemption(string Name, string Reason, string Kind = "exemption")
{
    public string Counter { get; } = $"{Kind}.{Name}";

    /// <summary>Makes a run report these counters even if they stay at zero.</summary>
    public static void Show(IEnumerable<Exemption> table, World world)
    {
        foreach (Exemption exemption in table)
        {
            world.Count(exemption.Counter, by: 0);
        }
    }

    /// <summary>Returns the condition, and counts the run if it holds. A test that plays steps without a world counts nothing.</summary>
    public bool AppliesIf(bool condition, World? world)
    {
        if (condition && world?.CountOf(Counter) == 0)
        {
            world.Count(Counter);
        }

        return condition;
    }
}
