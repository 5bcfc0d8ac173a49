using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs LocalhostTests of tests/Programs/DatabaseTests. They share one test, because a warm process is much cheaper.</summary>
[Nightly("hosting")]
public sealed class LocalServersTests(PatchingFixture fixture)
{
    [Fact]
    public void Servers_start_where_tests_expect_them_and_other_needs_have_a_remedy()
    {
        InstalledPrograms.RequireServer("postgres");
        InstalledPrograms.RequireServer("redis");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string path = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        using var assembly = new TestAssembly(path, fixture.Runtime, cancellation);

        Assert.Null(AssertPasses("Gets_its_users_and_databases").Doubt);
        Assert.Null(AssertPasses("Gets_redis").Doubt);
        Assert.Null(AssertPasses("Creates_its_tables_after_a_failed_login").Doubt);
        Assert.Matches("^.*only without a server on localhost:5433.*by zero", AssertPasses("Returns_early_without_its_database").Doubt);

        TestRun mixed = new([.. RunOf("Creates_its_tables_after_a_failed_login").Tests, .. RunOf("Gets_its_users_and_databases").Tests], 1);
        Assert.Equal(TestVerdict.NotSimulated, assembly.Run(mixed, cancellation).Verdict);

        TestRunResult failed = assembly.Run(RunOf("Fails_with_the_name_of_an_image"), cancellation);
        Assert.Equal(TestVerdict.Failed, failed.Verdict);
        Assert.DoesNotContain("stands in for postgres", string.Concat(failed.Differences), StringComparison.Ordinal);
        Assert.Matches("^.*localhost:27017.*--compose", assembly.Run(RunOf("Needs_another_server"), cancellation).Message);

        for (uint seed = 0; seed <= 8; seed++)
        {
            Assert.Equal(TestVerdict.Passed, assembly.Run(RunOf("Races_with_its_own_listener") with { Seed = seed }, cancellation).Verdict);
        }

        // The second run knows the closed port from the start.
        Assert.Equal(AssertPasses("Expects_one_server_and_one_refusal").Hash, AssertPasses("Expects_one_server_and_one_refusal").Hash);
        Assert.Matches(@"^.*child process.*--filter\.\n", assembly.Run(RunOf("Needs_a_process"), cancellation).Message);

        TestRunResult AssertPasses(string method)
        {
            TestRunResult result = assembly.Run(RunOf(method), cancellation);
            Assert.True(result.Verdict == TestVerdict.Passed, $"{method}: {result.Message}");
            return result;
        }
    }

    private static TestRun RunOf(string method) => new([new("SimGraph.DatabaseTests.LocalhostTests", method)], TestRun.QuietSeed);
}
