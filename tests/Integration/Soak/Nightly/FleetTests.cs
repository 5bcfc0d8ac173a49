using SimGraph.Soak.Nightly.State;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

public sealed class FleetTests
{
    [Fact, Nightly("commands")]
    public async Task Workers_finish_the_campaign_of_a_killed_worker_and_count_each_seed_once()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using var project = new SoakProject();
        string[] campaign = [.. server.Campaign(seeds: 210), "--lease", "3s"];

        // The first worker is killed while it builds the planted defect, before the seeds of its first block are stored.
        project.Write("3.defect", "lost");
        project.Write("index.json", """[{ "patch": "X1-canary", "title": "a canary", "scenarios": ["files"] }]""");
        project.Write("X1-canary.patch", "--- /dev/null\n+++ b/canary\n@@ -0,0 +1 @@\n+canary\n");
        await project.CommitAsync("first", "true");
        await project.SoakAsync(137, [.. campaign, "--planted", ".", "--build", "kill -9 $PPID"]);
        using var database = SoakDatabase.OpenServer(server.ConnectionString);
        Assert.Single(database.Query("SELECT 1 FROM lease"));

        string[] outputs = await Task.WhenAll(
            project.SoakAsync(2, [.. campaign, "--on-new", "echo once >> told", "--html", "page.html"]),
            project.SoakAsync(2, [.. campaign, "--on-new", "echo once >> told"]));
        Assert.All(outputs, static output => Assert.Contains("Occurred in 21 of 210 runs", output));
        Assert.Equal("once\n", project.Read("told"));
        Assert.Equal(
            [[210L, 210L, 209L], [210L, 210L, 209L]],
            database.Query(
                """
                SELECT count(*), count(DISTINCT seed), max(seed) - min(seed)
                FROM turn, generate_series(first_seed, first_seed + runs - 1) AS seed GROUP BY profile
                """));
    }

    [Fact]
    public async Task A_database_without_the_tables_of_version_7_keeps_its_failures()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using var project = new SoakProject();
        project.Write("3.defect", "lost");
        await project.SoakAsync(2, server.Campaign(seeds: 10));
        using (var old = SoakDatabase.OpenServer(server.ConnectionString))
        {
            old.Execute("DROP TABLE build, lease");
        }

        Assert.Contains("0 new, 1 known", await project.SoakAsync(2, server.Campaign(seeds: 11)));
    }
}
