using SimGraph.Hosting.Patching;
using SimGraph.Hosting.Suites;
using SimGraph.Soak.Processes;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Explores tests/Programs/FlakyTests. The script .ci/check-flaky makes the complete check under every framework.</summary>
public sealed class FlakyTestsTests(PatchingFixture fixture)
{
    private const string Prefix = "SimGraph.FlakyTests.";
    private const int Seeds = 300;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Each_flaky_test_is_reported_and_no_sound_one()
    {
        using TestAssembly assembly = await BuildAsync("xunit2");
        SuiteReport report =
            new SuiteCampaign(assembly, new SuiteOptions { Seeds = Seeds, Confirmations = 1 }, TimeProvider.System).Run(Cancellation);

        string[] alone =
        [
            .. report.Tests.Where(static one => one.Test.Class is $"{Prefix}Flaky" or $"{Prefix}Leaky").Select(static one => one.Test.Name),
        ];
        Assert.NotEmpty(alone);
        Assert.Equal(
            alone.Append($"{Prefix}Ordered.Sees_the_user").Append($"{Prefix}StaticReader.Reads_the_static").Order(StringComparer.Ordinal),
            NamesOf(static rank => rank is FindingRank.Error or FindingRank.Warning));
        Assert.Equal([$"{Prefix}Broken.Exceeds_its_timeout"], NamesOf(static rank => rank == FindingRank.AlwaysFails));
        Assert.Equal([$"{Prefix}Outside.Needs_a_host"], NamesOf(static rank => rank == FindingRank.NotSimulated));
        Assert.DoesNotContain(report.Findings, static finding => finding.Repeats == false);

        IEnumerable<string> NamesOf(Func<FindingRank, bool> selects) => report.Findings.Where(finding => selects(finding.Rank))
            .Select(static finding => finding.Result.Test!).Distinct().Order(StringComparer.Ordinal);
    }

    [Theory]
    [InlineData("xunit3")]
    [InlineData("nunit")]
    [InlineData("mstest")]
    [InlineData("tunit")]
    public async Task An_engine_runs_rows_fixtures_and_orders_and_shows_a_race(string framework)
    {
        using TestAssembly assembly = await BuildAsync(framework);
        IReadOnlyList<TestMethod> tests = SuiteCampaign.List(assembly, Cancellation);

        Assert.Equal((TestVerdict.Passed, 4), Outcome(Run(0, "Sound.Squares", "SoundFixture.Uses_its_fixture")));
        Assert.Equal((TestVerdict.Skipped, 0), Outcome(Run(0, "Sound.Is_skipped")));
        Assert.Equal((TestVerdict.Failed, 1), Outcome(Run(0, "Broken.Exceeds_its_timeout")));
        Assert.Equal((TestVerdict.Passed, 2), Outcome(Run(0, "Ordered.Adds_a_user", "Ordered.Sees_the_user")));
        Assert.Equal((TestVerdict.Failed, 2), Outcome(Run(0, "Ordered.Sees_the_user", "Ordered.Adds_a_user")));

        TestRunResult race = Enumerable.Range(1, Seeds).Select(seed => Run((ulong)seed, "Flaky.Lost_update"))
            .First(static run => run.IsFailure);
        Assert.StartsWith("System.InvalidOperationException: Expected 4, but found ", race.Message, StringComparison.Ordinal);
        Assert.Contains("Flaky.Lost_update", race.Message, StringComparison.Ordinal);

        TestRunResult Run(ulong seed, params string[] names) =>
            assembly.Run(new TestRun([.. names.Select(name => tests.Single(test => test.Name == Prefix + name))], seed), Cancellation);

        static (TestVerdict, int) Outcome(TestRunResult result) => (result.Verdict, result.Rows);
    }

    // A project reference cannot restore other packages for each framework, so the tests build the project.
    private async Task<TestAssembly> BuildAsync(string framework)
    {
        PrivateRuntime runtime = fixture.Runtime;
        string project = RepositoryFiles.Find("tests", "Programs", "FlakyTests");
        string[] arguments = ["build", "-c", "Release", "-m:1", "-v", "q", $"-p:Framework={framework}"];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, project, RealTime.NoTimeout);
        ChildResult built = await ChildProcess.RunAsync(command, Cancellation);
        Assert.True(built.ExitCode == 0, string.Join('\n', built.Out.Concat(built.Error)));
        string path = Path.Join(project, "bin", framework, "Release", "net10.0", "SimGraph.FlakyTests.dll");
        return new TestAssembly(path, runtime, Cancellation);
    }
}
