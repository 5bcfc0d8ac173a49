using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>The rule for the exit code of every command that runs something.</summary>
internal static class CommandExit
{
    public const int Held = 0;
    public const int Interrupted = 130;

    /// <summary>The most severe class decides, which has the smallest number. A finding counts even after an interrupt.</summary>
    /// <param name="findings">The classes of the findings that no baseline accepts.</param>
    /// <param name="isInterrupted">Whether the command was cancelled.</param>
    /// <param name="isInconclusive">Whether the runs prove nothing.</param>
    public static int CodeOf(IEnumerable<ViolationClass> findings, bool isInterrupted = false, bool isInconclusive = false)
    {
        if (findings.Min(static found => (int?)found) is { } worst)
        {
            return worst;
        }

        if (isInterrupted)
        {
            return Interrupted;
        }

        return isInconclusive ? (int)ViolationClass.Harness : Held;
    }

    /// <summary>The code of a single run.</summary>
    public static int CodeOf(Violation? violation) => CodeOf(violation is null ? [] : [violation.Class]);
}
