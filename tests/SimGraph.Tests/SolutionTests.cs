using Xunit;

namespace SimGraph.Tests;

public sealed class SolutionTests
{
    // "dotnet test" hides the messages of the build and of passing tests, but prints the reason of a skip.
    [Fact]
    public void All_tests_run()
    {
        string solution = File.ReadAllText(RepositoryFiles.Find("SimGraph.sln"));
        IEnumerable<string> projects =
            from parent in (string[])["tests", "properties"]
            from folder in Directory.GetDirectories(RepositoryFiles.Find(parent))
            from project in Directory.GetFiles(folder, "*.Tests.csproj")
            select Path.GetFileName(project);
        Assert.All(projects, project => Assert.Contains(project, solution, StringComparison.Ordinal));

        string setting = OperatingSystem.IsWindows() ? "$env:SIMGRAPH_TESTS = 'all';" : "SIMGRAPH_TESTS=all";
        Assert.SkipWhen(
            Environment.CommandLine.Contains("--filter-not-trait tier=slow", StringComparison.Ordinal),
            $"These are only the quick tests. To run all tests: {setting} dotnet test -c Release");
    }
}
