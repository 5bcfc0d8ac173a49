using SimGraph.Hosting;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>This project runs on plain .NET. <c>tests/Servers</c> has the scenarios with servers.</summary>
public sealed class WorldServicesTests
{
    [Fact]
    public void A_scenario_with_a_server_names_the_package_that_it_lacks()
    {
        Violation? violation = new World(new()).Run(static (world, _) => world.AddAsync(HostedService.PostgreSql("db"))).Violation;

        Assert.Equal("harness.cannot-run", violation?.Name);
        Assert.Contains("dotnet add package SimGraph.Interception", violation!.Message, StringComparison.Ordinal);
    }
}
