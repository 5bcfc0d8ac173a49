using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Compose;

/// <summary>Compose files as the surroundings of existing tests.</summary>
public sealed class ComposePortTests
{
    [Theory]
    [InlineData("'15432:5432'", "15432>5432")]
    [InlineData("'127.0.0.1:80:8080/tcp', '[::1]:80:8080'", "80>8080")]
    [InlineData("'90-91:80-81', '70-79:82'", "90>80 91>81 70>82")]
    [InlineData("{ target: 80, published: '8080' }", "8080>80")]
    [InlineData("80, '127.0.0.1::81', '53:53/udp', { target: 82 }", "")]
    public void Tests_replace_the_workload_and_reach_the_fixed_TCP_ports(string ports, string expected)
    {
        HostedSystem system = Read(ports);

        Assert.Equal(["api", system.Workload], system.Services.Select(static service => service.Name));
        Assert.Equal(expected, string.Join(' ', system.Services[0].Ports.Select(static one => $"{one.Port}>{one.Target}")));
    }

    [Theory]
    [InlineData("'70000:80'", "'70000' is neither a port")]
    [InlineData("'80-82:80-81'", "differ in length")]
    [InlineData("'80:80', '80:81'", "the port 80 is published twice")]
    public void A_wrong_port_is_reported_with_its_line(string ports, string problem) =>
        Assert.Matches($@"compose\.yaml:2.*{problem}", Assert.Throws<UsageException>(() => Read(ports)).Message);

    private static HostedSystem Read(string ports)
    {
        using var folder = new TemporaryFolder();
        string program = typeof(ComposePortTests).Assembly.Location;
        File.WriteAllText(Path.Join(folder.Path, "compose.yaml"), $$"""
            services:
              api: { build: "{{program}}", ports: [{{ports}}] }
              load: { image: unknown }
            x-simgraph: { workload: load, script: [{ after: { request: 1, from: test, to: api }, fault: drop-answer }] }
            """);
        return SystemReader.Read([folder.Path], static _ => null, TestPlan.ServiceOf(program));
    }
}
