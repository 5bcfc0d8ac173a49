using SimGraph.Hosting.Driver.Suites;
using SimGraph.Hosting.Model.Requests;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Model.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Screens the requests of RowTests in tests/Programs/DatabaseTests.</summary>
public sealed class CommittedRowsTests(PatchingFixture fixture)
{
    [Fact]
    public void Each_database_shows_the_same_changes_after_every_restoration()
    {
        InstalledPrograms.RequireThat(InstalledServer.Find("postgres", Environment.GetEnvironmentVariable) is not null, "postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        using var assembly = new TestAssembly(
            BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"), fixture.Runtime, cancellation, settings: null,
            RepositoryFiles.Find("tests", "Programs", "DatabaseTests", "compose.yaml"))
        {
            Filters = ["RowTests"],
        };
        IReadOnlyList<TestMethod> tests = assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation).Found;

        Assert.Equal(3, tests.Count);
        Assert.All(tests, test =>
        {
            TestRunResult result = assembly.Run(new TestRun([test], TestRun.QuietSeed) { Requests = new() { Target = 0 } }, cancellation);

            Assert.True(result.Requests is { References: [_, ..] }, result.Message);
            Assert.StartsWith("The table large is not compared", Assert.Single(result.Requests.Notes), StringComparison.Ordinal);
            Assert.Empty(result.Requests.Remaining);
            Assert.All(result.Requests.References, static reference => Assert.Equal(
                [
                    "Updated Odd items 1: 4", "Deleted Odd items 2: ", "Deleted parts 2/x: ", "Inserted parts 3/y: 3 y",
                    "Inserted notes : same", "Deleted emptied 8: ", "Deleted moved 1: ", "Inserted moved 900: 900",
                ],
                Describe(reference.First)));
            Assert.Empty(result.Requests.Trials.First(static one => one.Trial.Kind == TrialKind.TransientError).First.Rows);
        });
    }

    private static IEnumerable<string> Describe(RequestOutcome outcome) => outcome.Rows.Select(static row =>
        $"{row.Kind} {row.Table} {row.Key}: {string.Join(' ', row.Columns.Select(static column => column.New).OfType<string>())}");
}
