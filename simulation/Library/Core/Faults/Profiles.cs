namespace SimGraph.Simulation.Exploration;

/// <summary>The profiles, which determine how many faults a run injects.</summary>
public static class Profiles
{
    /// <summary>A few mild faults.</summary>
    public const string Lite = "lite";

    /// <summary>A random subset of the fault kinds for each run, with random intensities (Groce et al., Swarm Testing, 2012).</summary>
    public const string Swarm = "swarm";

    /// <summary>Every kind of fault, often.</summary>
    public const string Brutal = "brutal";

    /// <summary>No faults.</summary>
    public const string Performance = "performance";

    /// <summary>The names of all profiles.</summary>
    public static IReadOnlyList<string> All { get; } = [Lite, Swarm, Brutal, Performance];

    /// <summary>Returns whether a profile with this name exists.</summary>
    public static bool IsValid(string? name) => name is Lite or Swarm or Brutal or Performance;

    /// <summary>Validates a profile name.</summary>
    /// <exception cref="ArgumentException">No profile has this name.</exception>
    public static void Check(string? name)
    {
        if (!IsValid(name))
        {
            throw new ArgumentException($"there is no profile '{name}'; there are: {string.Join(", ", All)}", nameof(name));
        }
    }
}
