using System.Xml.Linq;
using SimGraph.Soak.Nightly.Fleet;
using SimGraph.Soak.Nightly.State;
using Xunit;

namespace SimGraph.Tests.Soak.Nightly;

/// <summary>A <see cref="RunGate"/> holds the workers in the middle of their blocks while the server or a worker fails.</summary>
[Nightly("commands")]
public sealed class FleetOutageTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Three_workers_finish_each_of_1000_seeds_once_through_two_restarts_and_a_kill()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using var project = new SoakProject { Scenario = "ledger" };
        using var gate = new RunGate(project);
        string[] campaign = [.. server.Campaign(seeds: 1000), "--lease", "9h", "--reconnect", "9h"];
        await using RunningSoak first = project.Start(campaign), second = project.Start(campaign), killed = project.Start(campaign);

        // An ordinary restart, which is over before a worker needs the server.
        await RunningSoak.DuringAsync(gate.StepAsync(workers: 3, runs: 90, Cancellation), first, second, killed);
        await server.StopAsync("fast");
        await server.ResumeAsync();
        await RunningSoak.DuringAsync(gate.StepAsync(workers: 3, runs: 90, Cancellation), first, second, killed);
        await AllAsync("Reconnected", first, second, killed);

        // A crash, which lasts until each worker has a result that it cannot store.
        await server.StopAsync("immediate");
        await gate.PassUntilAsync(AllAsync("The database is away", first, second, killed), Cancellation);
        await server.ResumeAsync();

        await RunningSoak.DuringAsync(gate.HoldAsync(3, Cancellation), first, second, killed);
        killed.Kill();
        await gate.PassUntilAsync(AllAsync("Campaign: 1,975 of 2,000 seeds, 79 of 80 blocks", first, second), Cancellation);

        // Only the block of the killed worker is left. Its lease expires now, and not by the speed of this machine.
        using var database = SoakDatabase.OpenServer(server.ConnectionString);
        Assert.Equal(1, database.Execute("UPDATE lease SET duration = '0'"));
        Task<string[]> outputs = Task.WhenAll(first.EndAsync(0), second.EndAsync(0), killed.EndAsync(137));
        await gate.PassUntilAsync(outputs, Cancellation);

        Assert.All((await outputs)[..2], static output => Assert.Matches(@"(?s)Passed\s+2,000 runs.*2,000 of 2,000 seeds", output));
        string[] finished = [.. first.Lines.Concat(second.Lines).Concat(killed.Lines).Where(static line => line.Contains("seeds from"))];
        Assert.Equal((80, 80), (finished.Length, finished.Distinct().Count()));
        List<object[]> stored = database.Query("SELECT profile || ' ' || generate_series(first_seed, first_seed + runs - 1) FROM turn");
        Assert.Equal(2000, stored.Count);
        Assert.Equal(gate.Seen.Order(), stored.Select(static row => (string)row[0]).Order());
    }

    [Fact]
    public async Task The_promotion_of_a_standby_renews_each_lease_once()
    {
        await using PostgresServer primary = new(), standby = new();
        await primary.StartAsync();
        Assert.Equal(0, await TakeAsync(primary, "other block"));
        await standby.StartAsStandbyAsync(primary);
        await primary.StopAsync("immediate");
        await standby.PromoteAsync();

        // By its last renewal and by the start of the standby, this lease has just expired.
        using var database = SoakDatabase.OpenServer(standby.ConnectionString);
        database.Execute("INSERT INTO lease VALUES ('block', 'owner', pg_postmaster_start_time(), now() - pg_postmaster_start_time())");
        Assert.Null(await TakeAsync(standby, "block"));

        database.Execute("UPDATE lease SET duration = now() - (SELECT began FROM lease_epoch)");
        Assert.Equal(0, await TakeAsync(standby, "block"));

        static async Task<int?> TakeAsync(PostgresServer server, string work)
        {
            using var connection = SoakDatabase.OpenServer(server.ConnectionString);
            var fleet = new FleetOptions(server.ConnectionString, "night", Seeds: 1, TimeSpan.FromHours(9), TimeSpan.Zero);
            await using var leases = new Leases(connection, fleet);
            return leases.TryTake(work);
        }
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 7)]
    public async Task A_worker_that_gives_up_says_so_and_keeps_the_failure_that_it_could_not_store(bool isFaulty, int exitCode)
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        using var project = new SoakProject { Scenario = "ledger" };
        project.SetFaulty(isFaulty);
        using var gate = new RunGate(project);
        await using RunningSoak worker = project.Start([.. server.Campaign(50), "--reconnect", "1ms", "--junit", "j", "--html", "h"]);

        await RunningSoak.DuringAsync(gate.HoldAsync(1, Cancellation), worker);
        await server.StopAsync("fast");
        Task<string> output = worker.EndAsync(exitCode);
        await gate.PassUntilAsync(output, Cancellation);

        Assert.All([await output, project.Read("j"), project.Read("h")], static text =>
        {
            Assert.Contains("Incomplete: the database failed", text);
            Assert.Contains("0 of 100 seeds", text);
        });
        IEnumerable<XElement> failures = XElement.Parse(project.Read("j")).Descendants("failure");
        Assert.Equal(isFaulty, failures.Any(static failure => failure.Attribute("type")?.Value == "ledger.unbalanced"));
    }

    private static Task AllAsync(string line, params RunningSoak[] workers) => Task.WhenAll(workers.Select(one => one.ExpectAsync(line)));
}
