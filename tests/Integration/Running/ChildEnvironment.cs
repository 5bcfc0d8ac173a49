using SimGraph.Tests.Running;
using Xunit;

[assembly: AssemblyFixture(typeof(ChildEnvironment))]

namespace SimGraph.Tests.Running;

/// <summary>Sets the variables that every child process of the tests inherits.</summary>
public sealed class ChildEnvironment
{
    public ChildEnvironment()
    {
        // No test may run the container tools of this machine.
        Environment.SetEnvironmentVariable("SIMGRAPH_PULL", "never");

        // Servers, campaigns and builds end within seconds here, so they spend most of their time in the JIT compiler.
        Environment.SetEnvironmentVariable("DOTNET_TC_QuickJit", "1");
        Environment.SetEnvironmentVariable("DOTNET_TieredPGO", "0");
        Environment.SetEnvironmentVariable("DOTNET_EnableWriteXorExecute", "0");
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "400");

        // An idle thread that spins takes the processor from the other tests.
        Environment.SetEnvironmentVariable("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0");
    }
}
