using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>How much a reader must understand of a failing run. Fewer faults are worth a longer run.</summary>
internal sealed record RunSize(long Faults, long Steps)
{
    public static RunSize Of(RunResult result) =>
        new(result.Faults.Sum(static kind => FaultFamilies.Of(kind.Key) is null ? 0 : kind.Value), result.Steps);

    /// <summary>False if the other size is unknown.</summary>
    public bool IsBelow(RunSize? other) => other is not null && (Faults, Steps).CompareTo((other.Faults, other.Steps)) < 0;
}
