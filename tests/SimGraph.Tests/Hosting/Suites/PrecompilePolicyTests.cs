using SimGraph.Hosting.Driver.Launching;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class PrecompilePolicyTests
{
    [Fact]
    public void The_first_commands_of_a_machine_precompile_nothing()
    {
        using var cache = new TemporaryFolder();

        bool[] answers = [.. Enumerable.Range(0, 20).Select(_ => new PrecompilePolicy(cache.Path).CountCommand())];

        Assert.Equal([.. Enumerable.Repeat(false, 15), .. Enumerable.Repeat(true, 5)], answers);
    }
}
