using SimGraph.Runtime;

namespace SimGraph.Tests.Conformance;

[LinuxOnly("Windows cannot replace a file that is open", nameof(An_open_file_survives_being_replaced))]
public sealed class RealDiskConformance : DiskConformance
{
    protected override void Run(Func<IPlatform, Task> body) => RealDiskRun.Run(body);
}
