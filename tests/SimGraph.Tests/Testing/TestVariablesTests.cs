using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Testing;

public sealed class TestVariablesTests
{
    [Fact]
    public void Unset_variables_are_null() =>
        Assert.Equal(new TestVariables(null, null, null, null), TestVariables.Read(_ => null));

    [Fact]
    public void Each_variable_is_read() => Assert.Equal(
        new TestVariables(34, TimeSpan.FromHours(8), 1200, TimeSpan.FromSeconds(60)),
        Read(("SIMGRAPH_SEED", "34"), ("SIMGRAPH_TIME", "8h"), ("SIMGRAPH_BREAK_AT", "1200"), ("SIMGRAPH_CAUSE", "60s")));

    [Theory]
    [InlineData("SIMGRAPH_SEED", "first")]
    [InlineData("SIMGRAPH_SEED", "-1")]
    [InlineData("SIMGRAPH_TIME", "8")]
    [InlineData("SIMGRAPH_TIME", "h")]
    [InlineData("SIMGRAPH_TIME", "0s")]
    [InlineData("SIMGRAPH_TIME", "9999999999999h")]
    [InlineData("SIMGRAPH_BREAK_AT", "5")]
    [InlineData("SIMGRAPH_CAUSE", "5s")]
    public void An_invalid_variable_is_reported_by_name(string name, string value) =>
        Assert.StartsWith(name, Assert.Throws<ArgumentException>(() => Read((name, value))).Message, StringComparison.Ordinal);

    private static TestVariables Read(params (string Name, string Value)[] variables) =>
        TestVariables.Read(name => variables.FirstOrDefault(variable => variable.Name == name).Value);
}
