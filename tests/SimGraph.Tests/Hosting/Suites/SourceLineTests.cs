using System.Diagnostics;
using SimGraph.Hosting.Driver.Builds;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Viewer;
using SimGraph.Soak.TestSuites;
using SimGraph.Soak.TestSuites.Pages;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class SourceLineTests
{
    [Fact]
    public void A_name_with_a_line_leads_to_the_file_of_this_build()
    {
        int line = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        var files = new SourceFiles([typeof(SourceLineTests).Assembly.Location]);

        SourceLocation found = Assert.Single(files.In($"Unknown.cs:3 ← SourceLineTests.cs:{line} ← SourceLineTests.cs:9999"));

        Assert.Equal(found, files.At(new("Tests.Locates", "SourceLineTests.cs", line)));
        Assert.Null(files.At(new("Tests.Locates", File: null, line)));
        Assert.False(found.IsOutdated);
        Assert.Contains("new StackFrame", File.ReadLines(found.Path).ElementAt(found.Line - 1), StringComparison.Ordinal);
    }

    [Fact]
    public void A_failed_test_is_located_by_its_stack_even_if_its_message_names_another_line()
    {
        int mentioned = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        int thrown = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        var result = new TestRunResult
        {
            Verdict = TestVerdict.Failed,
            Message = $"Expected\nat most SourceLineTests.cs:{mentioned}\n   at Cart.Adds() in SourceLineTests.cs:line {thrown}",
            Frames = [new("Cart.Adds", "SourceLineTests.cs", thrown)],
        };
        var finding = new TestFinding(FindingRank.Error, "Shop", new TestRun([], 1), result)
        {
            Sources = new([typeof(SourceLineTests).Assembly.Location]),
        };

        Assert.Equal([thrown, mentioned], FindingText.Describe(finding).Locations.Select(static location => location.Line));
        Assert.Contains($"   at Cart.Adds() in SourceLineTests.cs:line {thrown}", FindingText.Abridge(finding, linesMax: 2).Story);
    }

    [Fact]
    public void A_race_is_located_by_its_accesses_whatever_its_message_says()
    {
        int written = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        int read = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        int mentioned = new StackFrame(0, needFileInfo: true).GetFileLineNumber();
        var race = new RaceWarning("Cart.count", SideAt(written), SideAt(read));
        var finding = new TestFinding(FindingRank.Warning, "Shop", new TestRun([], 1), new TestRunResult().WithRace(race, "Adds"))
        {
            Sources = new([typeof(SourceLineTests).Assembly.Location]),
        };

        Assert.Equal([written, read], FindingText.Describe(finding).Locations.Select(static location => location.Line));

        RaceSide SideAt(int line) => new("used `count`", $"the thread SourceLineTests.cs:{mentioned}", [], string.Empty)
        {
            Frames = [new("Cart.Add", "SourceLineTests.cs", line)],
        };
    }

    [Fact]
    public void A_call_is_located_by_its_step_and_its_handler_but_not_by_middleware()
    {
        static ObservedCall At(int line) => new("UPDATE", "UPDATE")
        {
            Stack =
            [
                new("Db.Run", "Db.cs", 5), new("Repo.Save", "Repo.cs", 8), new("Bank.Pay", "Bank.cs", line), new("Api.Post", "Api.cs", 3),
                new("Log.Invoke", "Log.cs", 9),
            ],
            Handler = new("Api.Post", "Api.cs", 3),
        };
        var places = new CallPlaces([At(13), At(14)]);

        Assert.Equal("Db.cs:5 ← Bank.cs:14 ← Api.cs:3", places.TextOf(At(14)));
        Assert.Equal(new("Bank.Pay", "Bank.cs", 14), places.MainFrameOf(At(14)));
    }

    [Theory]
    [InlineData("var token = await FindAsync(id);", "var token = await FindAsync(id);")]
    [InlineData("var password = \"hunter2\";", "var password = \"***\";")]
    [InlineData("var db = Open(\"Host=db;Password = hunter2;\");", "var db = Open(\"***\");")]
    [InlineData("var apiKey = c[\"Api\"] ??\n@\"a b\"; Run(\"select\");", "var apiKey = c[\"Api\"] ??\n\"***\"; Run(\"select\");")]
    [InlineData("Use(@\"-----BEGIN PRIVATE KEY-----\nAAAA\n-----\");", "Use(\"***\"\n\n);")]
    [InlineData("Run(\"insert into tokens values ('a1')\");", "Run(\"insert into tokens values ('***')\");")]
    [InlineData("[Authorize(Roles = \"Admin\")] [Route(\"a\")]", "[Authorize(Roles = \"Admin\")] [Route(\"a\")]")]
    [InlineData("[A.Authorization.Authorize(Roles = \"Admin\")]", "[A.Authorization.Authorize(Roles = \"Admin\")]")]
    [InlineData("[Authorize] void F(string password = \"a\")", "[Authorize] void F(string password = \"***\")")]
    public void An_excerpt_hides_secrets_but_not_code(string line, string expected)
    {
        using var folder = new TemporaryFolder();
        var place = new SourceLocation(Path.Join(folder.Path, "Api.cs"), 1);
        File.WriteAllText(place.Path, line);

        IEnumerable<string> shown = SourceReader.ExcerptsOf([(place, 1)]).Single().Lines
            .Select(static one => string.Concat(one.Parts.Select(PageStrings.Clean)));

        Assert.Equal(expected, string.Join('\n', shown));
        Assert.Empty(SourceReader.ExcerptsOf([(place with { IsOutdated = true }, 1)]).Single().Lines);
    }
}
