using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Testing;

/// <summary>The command lines in the test data were captured from real test runners.</summary>
public sealed class RepeatCommandTests
{
    private const string OfVSTest = "dotnet test --filter \"FullyQualifiedName=N.C.A_test\" -- RunConfiguration.TreatNoTestsAsError=true";

    [Theory]
    [InlineData("testhost", "/bin/testhost.dll --port 37779", false, OfVSTest)]
    [InlineData("Tests", "/bin/Tests.dll @@ /tmp/instructions", true, OfVSTest)]
    [InlineData("Tests", "/bin/Tests.dll --server dotnettestcli", true, "dotnet test -- --filter-method \"N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll --server dotnettestcli", false, "dotnet test -- --filter \"FullyQualifiedName=N.C.A_test\"")]
    [InlineData("Tests", "/bin/Tests.dll -class Some.Tests", true, "dotnet /bin/Tests.dll -method \"N.C.A_test\"")]
    [InlineData("Program", "/bin/Program.dll --fixed", false, "dotnet /bin/Program.dll --fixed")]
    public void The_command_uses_the_syntax_of_the_runner(string entry, string arguments, bool isXunit, string expected) =>
        Assert.Equal(expected, RepeatCommand.Of(new("A_test", "N.C"), entry, "/usr/bin/dotnet", arguments.Split(' '), isXunit));

    [Fact]
    public void A_row_with_random_arguments_gets_their_seed() => Assert.Equal(
        $"{OfVSTest} NUnit.RandomSeed=42",
        RepeatCommand.Of(new("A_test", "N.C") { RandomSeed = 42 }, "testhost", "/usr/bin/dotnet", ["testhost.dll"], isXunit: false));

    [Fact]
    public void Without_VSTest_that_seed_is_in_a_variable() => Assert.Matches(
        "NUnit.RandomSeed=42|_RUNSETTINGS.*<RandomSeed>42<", RepeatCommand.With(new("A_test", "N.C") { RandomSeed = 42 }));

    [Fact]
    public void This_program_gets_no_option_of_its_other_runner() =>
        Assert.DoesNotMatch("^(?!dotnet test).*--filter-method", RepeatCommand.With(new("A_test", "N.C")));

    [Fact]
    public void An_explicit_test_gets_the_option_of_its_runner()
    {
        var test = new TestName("A_test", "N.C") { IsExplicit = true };

        Assert.Equal("/bin/Tests -method \"N.C.A_test\" -explicit on", RepeatCommand.Of(test, "Tests", "/bin/Tests", [""], isXunit: true));
        Assert.Equal(
            "/bin/Tests --filter-method \"N.C.A_test\" --explicit on",
            RepeatCommand.Of(test, "Tests", "/bin/Tests", [""], isXunit: true, isPlatform: true));
    }

    [Theory]
    [InlineData("Cluster(3).Elects", @"FullyQualifiedName=Cluster\(3\).Elects")]
    [InlineData("Cluster(\"a\").Elects", "FullyQualifiedName~Cluster&FullyQualifiedName~a&FullyQualifiedName~.Elects")]
    public void The_filter_of_NUnit_has_the_arguments_of_the_fixture(string name, string expected) =>
        Assert.Equal(expected, TestName.FilterOfNUnit(name, typeof(RepeatCommandTests).GetMethods()[0]));

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public void A_command_names_its_row_and_the_other_rows_skip_themselves(int nodes)
    {
        TestName test = TestName.OfCaller("other");
        static string KeyOf(int nodes) => ScenarioIdentity.HashOf([nodes])[..8];

        Assert.Matches($"SIMGRAPH_ROW ?= ?.?{KeyOf(nodes)}", RepeatCommand.With(test));
        test.Row!.SkipUnless(KeyOf(nodes));
        test.Row.SkipUnless(KeyOf(7));
        try
        {
            test.Row.SkipUnless(KeyOf(8 - nodes));
            Assert.Fail("the other row runs");
        }
        catch (OperationCanceledException skip)
        {
            Assert.StartsWith(Xunit.v3.DynamicSkipToken.Value, skip.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_test_is_known_after_an_await_in_a_shared_method()
    {
        static async Task<TestName> SharedAsync()
        {
            await Task.Yield();
            return TestName.OfCaller("other");
        }

        TestName name = await SharedAsync();

        Assert.Equal(nameof(The_test_is_known_after_an_await_in_a_shared_method), name.Method);
    }

    [Fact]
    public void The_filter_has_the_full_name_of_the_test_on_the_stack() => Assert.Equal(
        $"FullyQualifiedName={typeof(RepeatCommandTests).FullName}.{nameof(The_filter_has_the_full_name_of_the_test_on_the_stack)}",
        TestName.OfCaller("other").Filter);
}
