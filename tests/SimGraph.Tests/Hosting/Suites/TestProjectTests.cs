using System.Text.Json.Nodes;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Builds;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class TestProjectTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly List<string> _builds = [];

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("net8.0; net10.0;net99.0", "net10.0 net8.0")]
    [InlineData("netcoreapp3.1;.net8.0;NET9.0;net60;net7", "NET9.0 .net8.0 net7 net60 netcoreapp3.1")]
    [InlineData("net48;net4.8;net20;net472;netstandard2.0;net8.0-windows", "")]
    public void Frameworks_have_many_spellings(string frameworks, string runnable) =>
        Assert.Equal(runnable, string.Join(' ', TargetFrameworks.Runnable(frameworks)));

    [Fact]
    public void Only_one_framework_is_built_and_Debug_follows_a_failed_Release()
    {
        Assert.Equal(["-c", "Debug"], Build(new()).Options.Arguments());
        Assert.Equal(["Release-net10.0", "Debug-net10.0"], _builds);
    }

    [Fact]
    public void A_given_configuration_and_framework_are_never_replaced()
    {
        Assert.Throws<UsageException>(() => Build(new() { Configuration = "Release", Framework = "net8.0" }));
        Assert.Throws<UsageException>(() => Build(new() { Framework = "net9.0" }));
        Assert.Equal(["Release-net8.0"], _builds);
    }

    [Fact]
    public void Without_a_build_the_existing_assembly_is_used()
    {
        Assert.Throws<UsageException>(() => Build(new() { SkipsBuild = true }));
        Assert.Equal(Write("Debug-net8.0", string.Empty), Build(new() { SkipsBuild = true }).Assembly);
        Assert.Empty(_builds);
    }

    [Fact]
    public void A_missing_project_is_reported_but_not_an_application_that_cannot_be_loaded()
    {
        static bool HasTests(string path) => new TestProject(path, new(), static _ => throw new UsageException("not loaded")).HasTests();

        Assert.Throws<UsageException>(() => HasTests(Path.Join(_folder.Path, "A.csproj")));
        Assert.False(HasTests(Write("A.csproj", "<Project />")));
    }

    [Fact]
    public void A_folder_has_the_projects_of_all_its_solutions_and_a_filter_only_its_own()
    {
        Write("A.slnx", """<Solution><Project Path="A.csproj" /></Solution>""");
        Write("B.slnx", """<Solution><Project Path="A.csproj" /><Project Path="B.fsproj" /></Solution>""");
        string filter = Write("B.slnf", """{ "solution": { "path": "B.slnx", "projects": ["B.fsproj",] } }""");

        Assert.Equal(["A.csproj", "B.fsproj"], Solutions.ProjectsIn(_folder.Path).Select(Path.GetFileName));
        Assert.Equal([Path.Join(_folder.Path, "B.fsproj")], Solutions.ProjectsIn(filter));
    }

    [Theory]
    [InlineData("A.sln", "text")]
    [InlineData("A.slnx", "<Solution>")]
    [InlineData("A.slnx", """<Solution><Project Path="A.csproj" /><Project Path="A.csproj" /></Solution>""")]
    [InlineData("A.slnf", "{")]
    public void A_malformed_solution_is_named(string name, string text) => Assert.Contains(
        $"{name} cannot be read", Assert.Throws<UsageException>(() => Solutions.ProjectsIn(Write(name, text))).Message,
        StringComparison.Ordinal);

    private string Write(string name, string text)
    {
        string path = Path.Join(_folder.Path, name);
        File.WriteAllText(path, text);
        return path;
    }

    private BuiltTests Build(BuildOptions options) => new TestProject("/a/A.csproj", options, BuildOnlyDebug).Build(static _ => { });

    private ProjectFacts BuildOnlyDebug(BuildOptions options)
    {
        string name = $"{options.Configuration ?? "Release"}-{options.Framework}";
        _builds.AddRange(options.SkipsBuild ? [] : [name]);
        var properties = new JsonObject { ["TargetFrameworks"] = "net48;net10.0;net8.0", ["TargetPath"] = Path.Join(_folder.Path, name) };
        return options.SkipsBuild || options.Configuration == "Debug"
            ? new ProjectFacts(new JsonObject { ["Properties"] = properties }) : throw new UsageException("The signing key is missing.");
    }
}
