// Without ICU or time zones, SimGraph prints a note and uses the invariant culture or UTC, and repro never says "Fixed" for a recording
// from a machine that had them.

using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Finds the problems of this machine before the first run, in which they would look like failures of the programs.</summary>
internal static class MachineCheck
{
    private static readonly Lazy<string?> NativeProblem = new(TraceeLauncher.FindProblem);

    private static readonly ServerDifference NoIcu = new(
        "the machine has no ICU, so only the invariant culture exists", "install libicu", "(?i)globalization.invariant mode")
    {
        IsOfMachine = true,
    };

    private static readonly ServerDifference NoTimeZones = new(
        "the machine has no time zones, so only UTC exists", "install tzdata",
        @"(?i)time ?zone.{0,80}not ?(found|recognized)|(unknown|invalid).{0,40}time ?zone|/usr/share/zoneinfo")
    {
        IsOfMachine = true,
    };

    /// <summary>A script can start any program, so this lack shows only when the loader reports it.</summary>
    public static ServerDifference NoLibrary { get; } = new(
        "a library of a native program is missing or too old", "install it, or name its folder in LD_LIBRARY_PATH",
        @"error while loading shared libraries: .*No such file or directory|version `[^']+' not found \(required by")
    {
        EndsProgram = true,
        ChangesAnswers = false,
    };

    public static IEnumerable<ServerDifference> Lacks()
    {
        if (!RegionalData.HasIcu)
        {
            yield return NoIcu;
        }

        if (!RegionalData.HasTimeZones)
        {
            yield return NoTimeZones;
        }
    }

    /// <summary>Adds the <see cref="Lacks"/>, so that a replay on another machine does not take their effect for a repair.</summary>
    public static BuildIdentity Identify(BuildIdentity build) =>
        new([.. build.Modules, .. Lacks().Select(static lack => KeyValuePair.Create(lack.Text, Guid.AllBitsSet))]);

    /// <exception cref="UsageException">This machine cannot run native programs. The message has the remedy.</exception>
    public static void RequireNative()
    {
        if (NativeProblem.Value is { } problem)
        {
            throw new UsageException(problem);
        }
    }
}
