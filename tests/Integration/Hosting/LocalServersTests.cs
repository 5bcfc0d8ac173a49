using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs LocalhostTests of tests/Programs/DatabaseTests. They share one test, because a warm process is much cheaper.</summary>
public sealed class LocalServersTests(PatchingFixture fixture)
{
    [Fact]
    public void Servers_start_where_tests_expect_them_and_other_needs_have_a_remedy()
    {
        InstalledPrograms.RequireThat(InstalledServer.Find("postgres", Environment.GetEnvironmentVariable) is not null, "postgres");
        InstalledPrograms.RequireThat(InstalledServer.Find("redis", Environment.GetEnvironmentVariable) is not null, "redis-server");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        string path = BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests");
        using var assembly = new TestAssembly(path, fixture.Runtime, cancellation);

        AssertPasses("Gets_its_users_and_databases");
        AssertPasses("Gets_redis");
        Assert.Matches("^.*localhost:27017.*--compose", assembly.Run(RunOf("Needs_another_server"), cancellation).Message);

        for (uint seed = 0; seed <= 8; seed++)
        {
            Assert.Equal(TestVerdict.Passed, assembly.Run(RunOf("Races_with_its_own_listener") with { Seed = seed }, cancellation).Verdict);
        }

        // The second run knows the closed port from the start.
        Assert.Equal(AssertPasses("Expects_one_server_and_one_refusal"), AssertPasses("Expects_one_server_and_one_refusal"));
        Assert.Matches(@"^.*child process.*--filter\.\n", assembly.Run(RunOf("Needs_a_process"), cancellation).Message);

        ulong AssertPasses(string method)
        {
            TestRunResult result = assembly.Run(RunOf(method), cancellation);
            Assert.True(result.Verdict == TestVerdict.Passed, $"{method}: {result.Message}");
            return result.Hash;
        }
    }

    private static TestRun RunOf(string method) => new([new("SimGraph.DatabaseTests.LocalhostTests", method)], TestRun.QuietSeed);
}
