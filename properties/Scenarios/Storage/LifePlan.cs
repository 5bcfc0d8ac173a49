using System.Globalization;
using SimGraph.Simulation.Disk;

namespace SimGraph.Properties.Storage;

/// <summary>One boot on a disk: the workload, the disk faults, and how the boot ends.</summary>
/// <param name="Workload">The workload to run.</param>
/// <param name="Faults">The disk faults.</param>
/// <param name="EndsAfter">
/// The boot ends once this many disk operations have begun to take effect, unless the program has ended earlier.
/// </param>
/// <param name="End">How the boot ends.</param>
internal sealed record LifePlan(WorkloadPlan Workload, DiskFaultOptions Faults, int EndsAfter, LifeEnd End)
{
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"ends by {End} after {EndsAfter} operations; {Workload}");
}
