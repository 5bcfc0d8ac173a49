using SimGraph.Tests.Running;
using Xunit;

[assembly: AssemblyFixture(typeof(NoDownloads))]

namespace SimGraph.Tests.Running;

/// <summary>Keeps the tests and their child processes from running the container tools of this machine.</summary>
public sealed class NoDownloads
{
    public NoDownloads() => Environment.SetEnvironmentVariable("SIMGRAPH_PULL", "never");
}
