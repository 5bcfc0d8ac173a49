using SimGraph.Runtime;

namespace SimGraph.Tests.Conformance;

public sealed class RealNameConformance : NameConformance
{
    protected override string NameOf(IPlatform platform) => "localhost";

    protected override void Run(Func<IPlatform, Task> body) => RealPlatform.Run(body);
}
