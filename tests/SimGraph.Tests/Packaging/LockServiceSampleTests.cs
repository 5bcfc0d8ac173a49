using LockService;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packaging;

/// <summary>
/// Checks that the sample of the SimGraph.Simulation package behaves as its README describes. <c>.ci/checks/packages</c> builds and runs it
/// against the packages.
/// </summary>
public sealed class LockServiceSampleTests
{
    private const int LinesMax = 149;

    [Fact]
    public void The_planted_bug_is_found_within_100_seeds_and_reproduces()
    {
        var scenario = new LockScenario(fencing: false);
        CampaignReport report = Explore(scenario, seeds: 100);
        ViolationGroup found = Assert.Single(report.Violations);
        Assert.Equal("lock.lost-increment", found.First.Name);
        Assert.Equal((int)ViolationClass.Safety, report.ExitCode);

        RunResult replay = scenario.Run(new ScenarioRequest { Seed = found.FirstSeed }).Result;
        Assert.Equal(found.Hash, replay.Hash);
        Assert.Equal(found.First, replay.Violation);
    }

    [Fact, Slow]
    public void With_fencing_400_seeds_are_clean()
    {
        CampaignReport report = Explore(new LockScenario(fencing: true), seeds: 400);
        Assert.Empty(report.Violations);
        Assert.Empty(report.RequiredProbesMissed);
        Assert.Equal(400, report.Runs);
    }

    [Fact]
    public void The_sample_has_less_than_150_lines()
    {
        string[] files = Directory.GetFiles(PackageFiles.Sample, "*.cs");
        Assert.NotEmpty(files);
        Assert.InRange(files.Sum(file => File.ReadLines(file).Count()), 1, LinesMax);
    }

    [Fact]
    public void The_test_of_the_sample_has_less_than_60_lines() =>
        Assert.InRange(File.ReadLines(Path.Join(PackageFiles.Sample, "..", "LockServiceTests", "LockTests.cs")).Count(), 1, 59);

    [Fact]
    public void A_copy_of_the_sample_references_the_newest_package_of_this_major_version() => Assert.Contains(
        $"""<PackageReference Include="SimGraph.Simulation" Version="{PackageFiles.MajorVersion}.*-*" />""",
        File.ReadAllText(Path.Join(PackageFiles.Sample, "LockService.csproj")),
        StringComparison.Ordinal);

    private static CampaignReport Explore(LockScenario scenario, long seeds) =>
        new Explorer(scenario, new ExplorerOptions { Seeds = seeds, Jobs = 2 }).Run(TestContext.Current.CancellationToken);
}
