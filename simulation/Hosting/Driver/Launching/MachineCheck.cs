using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Finds the problems of this machine before the first run, in which they would look like failures of the programs.</summary>
internal static class MachineCheck
{
    private static readonly Lazy<string?> NativeProblem = new(Launcher.FindProblem);

    /// <summary>What the machine lacks, and what that means for runs.</summary>
    public static IEnumerable<(string Name, string Note)> Lacks()
    {
        if (!RegionalData.HasIcu)
        {
            yield return ("missing ICU", "This machine has no ICU, so only the invariant culture is tried. Install libicu for others.");
        }

        if (!RegionalData.HasTimeZones)
        {
            yield return ("missing time zones", "This machine has no time zones, so only UTC is tried. Install tzdata for others.");
        }
    }

    /// <summary>Adds the <see cref="Lacks"/>, so that a replay on another machine does not take their effect for a repair.</summary>
    public static BuildIdentity Identify(BuildIdentity build) =>
        new([.. build.Modules, .. Lacks().Select(static lack => KeyValuePair.Create(lack.Name, Guid.AllBitsSet))]);

    /// <exception cref="FormatException">This machine cannot run native programs. The message has the remedy.</exception>
    public static void RequireNative()
    {
        if (NativeProblem.Value is { } problem)
        {
            throw new FormatException(problem);
        }
    }
}
