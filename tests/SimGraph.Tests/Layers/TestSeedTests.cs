using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Layers;

/// <summary>Every random input of a test follows from a seed.</summary>
public sealed class TestSeedTests
{
    private const string OwnVariable = "SIMGRAPH_STOPS_SEED";

    private static readonly Regex Unseeded = new(
        """
        Random\.Shared | new\ (System\.)?Random\(\) | \bRandom\ \w+(\(\)|\ \{\ get;\ \})?\ =>?\ new\(\)
        | \bConfig\.(Quick|Verbose|Default)\w*\b(?!\.WithReplay) | \bCheck\.(Quick|Verbose) | \.(Quick|Verbose)Check
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Compiled);

    // The programs in deeper folders run in the simulator, which seeds their random numbers.
    private static IEnumerable<string> TestProjects =>
        from parent in (string[])["tests", "properties"]
        from folder in Directory.GetDirectories(RepositoryFiles.Find(parent))
        from project in Directory.GetFiles(folder, "*.Tests.csproj")
        select project;

    [Fact]
    public void No_test_draws_without_a_seed()
    {
        IEnumerable<string> folders = TestProjects.Select(static project => Path.GetDirectoryName(project)!);
        string[] linked = [RepositoryFiles.Find("tests", "Shared"), RepositoryFiles.Find("tests", "CoyoteHarness")];
        string[] files = [.. folders.Concat(linked).SelectMany(Sources)];
        string[] found =
        [
            .. from file in files
               from line in File.ReadLines(file)
               where Unseeded.IsMatch(line) && !line.Contains("// Unseeded: ", StringComparison.Ordinal)
               select $"{file}: {line.Trim()}",
        ];

        Assert.Contains($"{nameof(TestSeedTests)}.cs", files.Select(Path.GetFileName));
        Assert.True(found is [], $"Use TestSeed or a fixed seed, or end the line with '// Unseeded: REASON'.\n{string.Join('\n', found)}");
    }

    [Fact]
    public void A_project_with_property_attributes_compiles_the_attribute_that_seeds_them() => Assert.All(
        TestProjects.Select(File.ReadAllText).Where(static project => project.Contains("FsCheck.Xunit", StringComparison.Ordinal)),
        static project => Assert.Matches(@"Shared/(\*\*|Seeds)/\*\.cs(?!.*Exclude.*Seeds)", project));

    [Theory]
    [InlineData(null, null, 20_260_101UL, "SIMGRAPH_TEST_SEED=0")]
    [InlineData("0", "", 20_260_101UL, "SIMGRAPH_TEST_SEED=0")]
    [InlineData("1", null, 11_400_714_819_343_458_586UL, "SIMGRAPH_TEST_SEED=1")]
    [InlineData("1", "7", 7UL, "SIMGRAPH_STOPS_SEED=7")]
    public void The_variables_select_the_seed(string? general, string? own, ulong seed, string setting) =>
        Assert.Equal((seed, setting), TestSeed.Select(OwnVariable, name => name == OwnVariable ? own : general));

    [Fact]
    public void A_malformed_seed_is_refused() => Assert.StartsWith(
        "SIMGRAPH_TEST_SEED is '-1'.", Assert.Throws<FormatException>(() => TestSeed.Select(null, static _ => "-1")).Message,
        StringComparison.Ordinal);

    private static IEnumerable<string> Sources(string folder) => Directory.GetFiles(folder, "*.cs").Concat(
        Directory.GetDirectories(folder).Where(static below => Path.GetFileName(below) is not ("bin" or "obj")).SelectMany(Sources));
}
