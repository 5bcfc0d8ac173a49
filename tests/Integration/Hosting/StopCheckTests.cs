using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Scenarios;
using SimGraph.Simulation.Exploration;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Explores the sample Workers, together with the cases in tests/Programs/StopTests.</summary>
[Nightly("hosting")]
public sealed class StopCheckTests(PatchingFixture fixture)
{
    [Fact]
    public async Task Each_leak_is_reported_and_no_correct_class()
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string project = RepositoryFiles.Find("tests", "Programs", "StopTests");
        using var assembly = new TestAssembly(await fixture.Projects.BuildAsync("StopTests"), fixture.Runtime, cancellation);
        var options = new SuiteOptions { Seeds = 0, Confirmations = 0 };

        SuiteReport report = new SuiteCampaign(assembly, options, TimeProvider.System).Run(cancellation);

        Assert.Equal(
            await File.ReadAllLinesAsync(Path.Join(project, "expected.txt"), cancellation),
            report.Findings.Where(static found => !found.IsMinor)
                .Select(static found => $"{found.Test}: {found.Rank}: {found.Result.Stop?.Title ?? found.Result.Message}")
                .Order(StringComparer.Ordinal));
        Assert.All(
            report.Findings.Where(static found => found is { FailsCommand: true, Result.Stop: not null }),
            static found => Assert.NotNull(found.Basis));
        TestFinding early = report.Findings.Single(static found => found.Test == "Workers.Leaky.Lease_is_acquired");
        Assert.Matches(@"(?s)earlier than in the test.*changes `_renewals` +Lease\.cs:29", early.Result.Message);
        TestFinding gone = report.Findings.Single(static found => found.Test == "StopTests.Peers.Dials_again_without_its_token");
        Assert.Matches(@"Link\.DialAsync still waits for a Task\.Delay, without a token +Peers\.cs:110", gone.Result.Message);
        TestFinding withOptions = report.Findings.Single(static found => found.Test == "StopTests.Arguments.Options");
        foreach (TestFinding found in new[] { early, gone, withOptions })
        {
            ReplayReport replay =
                Replay.Run(RecordedPlans.ScenarioOf(found.Artifact!.Plan!, fixture.Runtime), found.Artifact, new() { Seed = 0 });
            Assert.Equal((true, true), (replay.HashCameBack, replay.ViolationCameBack));
        }

        // A baseline that lists the leak of the test still accepts it.
        Assert.Contains(report.Findings, static found => found.Signatures is [_, "leak task Workers.Cleaner.ExecuteAsync"]);
    }
}
