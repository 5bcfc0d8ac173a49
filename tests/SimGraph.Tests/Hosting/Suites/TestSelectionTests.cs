using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestSelectionTests
{
    private static readonly TestMethod[] Tests =
    [
        new("Shop.Cart", "Adds") { Traits = TestTraits.OfRow([("Category", "Slow"), ("Category", "Db")]) },
        new("Shop.Cart", "Rows") { Traits = TestTraits.Join([TestTraits.OfRow([("TestCategory", "Slow")]), null]) },
        new("Names", "f(x, y) != z"),
        new("Names", "a != b"),
    ];

    [Theory]
    [InlineData("cart", "01")]
    [InlineData("FullyQualifiedName=Shop.Cart", "")]
    [InlineData("fullyqualifiedname = shop.cart.adds", "0")]
    [InlineData("TestCategory=slow", "01")]
    [InlineData("Category!=Slow", "123")]
    [InlineData("Category=Slow&Category!=Slow", "")]
    [InlineData("ClassName!~Shop", "23")]
    [InlineData("Names|Cart&Category=Db", "023")]
    [InlineData(" ( Names | Cart ) & (Category=Db) ", "0")]
    [InlineData(@"Name=f\(x%2C y\) \!\= z", "2")]
    [InlineData("f(x", "2")]
    [InlineData("Names.a != b", "3")]
    public void A_filter_is_a_part_of_a_name_or_an_expression(string filter, string selected) =>
        Assert.Equal(selected.Select(static digit => Tests[digit - '0']), TestFilter.Apply([filter], Tests));

    [Theory]
    [InlineData("(A=1", ") at position 5")]
    [InlineData("A==1", "a name or a value at position 3")]
    [InlineData("A!B", "= or ~ at position 3")]
    [InlineData("A=1)", "& or | at position 4")]
    [InlineData(@"A\", "at position 3")]
    public void A_malformed_expression_is_explained(string filter, string problem) =>
        Assert.EndsWith(problem, TestFilter.DescribeNoMatch([filter]), StringComparison.Ordinal);

    [Fact]
    public void Run_settings_reach_the_program_and_the_command_line_overrides_them()
    {
        using var folder = new TemporaryFolder();
        string file = Path.Join(folder.Path, "a.runsettings");
        File.WriteAllText(file, """
            <RunSettings>
              <RunConfiguration><EnvironmentVariables><A>1</A></EnvironmentVariables><TestCaseFilter>B=2</TestCaseFilter></RunConfiguration>
              <TestRunParameters><Parameter name="c" value="3" /><Parameter name="d" value="4" /></TestRunParameters>
              <MSTest><Parallelize><Workers>5</Workers></Parallelize></MSTest>
            </RunSettings>
            """);

        var settings = new RunSettings(file, ["""TestRunParameters.Parameter(name="d", value="x y")"""]);

        var program = settings.ApplyTo(TestPlan.ServiceOf("/a/Tests.dll")).Program;
        Assert.Equal(["B=2"], settings.Filters);
        Assert.Equal(new("A", "1"), Assert.Single(program.Environment));
        Assert.Equal(["--MSTest.Parallelize.Workers=5", "--TestRunParameters.c=3", "--TestRunParameters.d=x y"], program.Arguments);
    }

    [Fact]
    public void A_plan_gives_its_settings_back_without_the_secrets()
    {
        string[] plain = ["RunConfiguration.EnvironmentVariables.A=1", "TestRunParameters.b c=d=e"];
        var tests = new RunSettings(null, [.. plain, "TestRunParameters.password=hunter22"]).ApplyTo(TestPlan.ServiceOf("/a/Tests.dll"));

        Assert.Equal(plain, RunSettings.OverridesOf(new HostedPlan { System = new([tests], tests.Name) }));
    }
}
