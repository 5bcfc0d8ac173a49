using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class WorkflowTests
{
    /// <summary>CI services reject a second artifact with the same name, so a job with a fixed artifact name cannot be rerun.</summary>
    [Theory]
    [InlineData(".ci/azure-pipelines.yml", @"publish: .* artifact: (.*)", "$(System.JobAttempt)")]
    [InlineData(".github/workflows/simulation.yml", @"upload-artifact[^{]*\{ name: (.*)", "${{ github.run_attempt }}")]
    public void Each_attempt_publishes_an_artifact_of_its_own(string file, string name, string attempt)
    {
        string[] names = [.. Regex.Matches(File.ReadAllText(RepositoryFiles.Find(file)), name).Select(static one => one.Groups[1].Value)];

        Assert.NotEmpty(names);
        Assert.All(names, one => Assert.Contains(attempt, one));
    }
}
