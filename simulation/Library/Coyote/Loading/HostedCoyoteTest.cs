using SimGraph.Coyote.Platform;
using SimGraph.Runtime;

namespace SimGraph.Coyote.Loading;

/// <summary>Runs a Coyote test under <c>simgraph test</c>, which has a runtime of its own, and schedules the threads itself.</summary>
internal static class HostedCoyoteTest
{
    internal static void Run(Func<IPlatform, Task> scenario, string name)
    {
        var platform = new CoyotePlatform("localhost", TimeProvider.System, new CoyoteNetwork(), new CoyoteSockets());
#pragma warning disable VSTHRD002 // The test is synchronous.
        Task.Run(() => scenario(platform)).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        Console.WriteLine($"{name}: ran once and without Coyote, because `simgraph test` chooses the schedules of this process");
    }
}
