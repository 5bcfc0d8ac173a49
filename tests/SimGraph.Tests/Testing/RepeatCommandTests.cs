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

    [Theory]
    [InlineData(nameof(The_filter_has_the_class_and_selects_the_rows_of_NUnit))]
    public void The_filter_has_the_class_and_selects_the_rows_of_NUnit(string method)
    {
        string name = $"{typeof(RepeatCommandTests).FullName}.{method}";

        Assert.Equal($@"FullyQualifiedName={name}|FullyQualifiedName~{name}\(", TestName.OfCaller("other").Filter);
    }
}
