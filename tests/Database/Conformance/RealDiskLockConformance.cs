using SimGraph.Runtime;

namespace SimGraph.Tests.Conformance;

public sealed class RealDiskLockConformance : DiskLockConformance
{
    protected override void Run(Func<IPlatform, Task> body) => RealDiskRun.Run(body);
}
