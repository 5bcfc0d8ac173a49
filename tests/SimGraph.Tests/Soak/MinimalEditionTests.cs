using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The command line of <c>install.cs --minimal</c>. The script <c>.ci/checks/packages</c> tests its real build.</summary>
public sealed class MinimalEditionTests
{
    [Fact]
    public void Its_help_lists_the_advanced_commands_of_the_full_edition() =>
        Assert.Equal(CommandRun.Of([], "--help"), CommandRun.OfMinimalEdition("--help"));

    [Fact, LinuxOnly("other systems refuse the command host earlier")]
    public void It_cannot_host_the_database() =>
        CommandRun.OfMinimalEdition("host", "--shipped").AssertIsUsageError("lacks the graph database");

    [Theory]
    [InlineData("soak --time 1m")]
    [InlineData("check --model kv history.txt")]
    [InlineData("run")]
    [InlineData("scenarios")]
    [InlineData("repro 42")]
    [InlineData("repro 42 --scenario stops/AuditLog")]
    [InlineData("repro election.trace")]
    public void A_missing_feature_says_how_to_install_it(string line) =>
        CommandRun.OfMinimalEdition(line.Split(' ')).AssertIsUsageError("run `dotnet run install.cs`");
}
