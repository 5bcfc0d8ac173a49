using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>The command lines in the test data were captured from real test runners.</summary>
public sealed class RepeatCommandTests
{
    [Theory]
    [InlineData("testhost", "/bin/testhost.dll --port 37779", false, "dotnet test --filter \"FullyQualifiedName=N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll @@ /tmp/instructions", true, "dotnet test --filter \"FullyQualifiedName=N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll --server dotnettestcli", true, "dotnet test -- --filter-method \"N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll --server dotnettestcli", false, "dotnet test -- --filter \"FullyQualifiedName=N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll -class Some.Tests", true, "dotnet /bin/Tests.dll -method \"N.C.A_test\"")]
    [InlineData("Program", "/bin/Program.dll --fixed", false, "dotnet /bin/Program.dll --fixed")]
    public void The_command_uses_the_syntax_of_the_runner(string entry, string arguments, bool isXunit, string expected) =>
        Assert.Equal(expected, RepeatCommand.Of(new("A_test", "N.C"), entry, "/usr/bin/dotnet", arguments.Split(' '), isXunit));

    [Fact]
    public void The_filter_has_the_full_name_of_the_test_on_the_stack() => Assert.Equal(
        $"FullyQualifiedName={typeof(RepeatCommandTests).FullName}.{nameof(The_filter_has_the_full_name_of_the_test_on_the_stack)}",
        TestName.OfCaller("other").Filter);
}
