using Microsoft.Data.Sqlite;
using SimGraph.Hosting.Driver.Launching;
using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Microsoft.Data.Sqlite on simulated machines.</summary>
public sealed class SqliteTests(PatchingFixture fixture)
{
    private static readonly string Clients =
        HostedCommandText.Quote(BuiltPrograms.Of("tests/Programs/DatabaseClients", "SimGraph.DatabaseClients"));

    [Fact]
    public void Each_process_has_its_own_files_clock_and_library_and_never_changes_a_real_database()
    {
        using var folder = new TemporaryFolder();
        string path = Path.Join(folder.Path, "orders.db");
        using var real = new SqliteConnection($"Data Source={path};Pooling=false");
        real.Open();
        using var fill = new SqliteCommand("pragma journal_mode=wal; create table orders(a); insert into orders values(1)", real);
        fill.ExecuteNonQuery();
        (string, DateTime)[] before = DescribeFiles(folder.Path);

        // The second run gets the library that the first has left with locks and settings. The pool compares it with a new process.
        var reports = new List<string>();
        var lines = new List<string>();
        using var pool = new WarmPool(reports.Add);
        var plan = new HostedPlan { Machines = [$"m=TZ=Asia/Tokyo {Clients} sqlite-checks '{path}'"], RunTimeout = RealTime.NoTimeout };
        var warm = new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool };
        var fresh = new HostedScenario(plan) { Runtime = fixture.Runtime, Print = line => lines.Add(line.Split("| ", 2)[1]) };
        Assert.Null(Run(warm, plan, seed: 1).Violation);
        Assert.Null(Run(warm, plan, seed: 2).Violation);
        Assert.Null(Run(fresh, plan, seed: 1).Violation);

        Assert.Empty(reports);
        Assert.Equal(
            [
                "time: 2026-01-01 00, 2026-01-01 09", "heap limit: 0", "loaded by path: 100000000",
                "existing: 2 3 4", "deleted: False 0", "tables after deleting: 0",
                "wal: read 0, write error 5 after 1 min, then 1", "delete: read error 5, write error 5 after 1 min, then 1",
                "private cache: 20", "shared cache: 20", "temporary files: 10 ok",
            ],
            lines.Where(static line => !line.StartsWith("random: ", StringComparison.Ordinal)));
        Assert.Equal(before, DescribeFiles(folder.Path));
    }

    [Fact]
    public void Faults_take_acknowledged_commits_only_without_flushes()
    {
        var reports = new List<string>();
        using var pool = new WarmPool(reports.Add);
        RunResult RunLedger(string settings, ulong seed)
        {
            var plan = new HostedPlan
            {
                Machines = [$"db={Clients} sqlite-ledger {settings}", $"audit={Clients} sqlite-audit db 20"],
                Faults =
                [
                    Fault(MachineFaultKind.DiskFull, "send", 1), Fault(MachineFaultKind.ReadError, "send", 3),
                    Fault(MachineFaultKind.Crash, "write", 100 + (int)seed), Fault(MachineFaultKind.PowerLoss, "send", 14),
                    Fault(MachineFaultKind.PowerLoss, "write", 60 + (int)seed),
                ],
                RunTimeout = RealTime.NoTimeout,
            };
            return Run(new HostedScenario(plan) { Runtime = fixture.Runtime, Warm = pool }, plan, seed);
        }

        for (ulong seed = 1; seed <= 4; seed++)
        {
            RunResult durable = RunLedger(seed % 2 == 0 ? "wal full" : "delete extra", seed);
            Assert.Null(durable.Violation);
            Assert.Equal(2, durable.Faults["power-loss"]);
        }

        Assert.Contains("commits were acknowledged", RunLedger("wal off", seed: 1).Violation?.Message, StringComparison.Ordinal);
        Assert.Empty(reports);
    }

    private static HostedFault Fault(MachineFaultKind kind, string after, int skip) =>
        new(kind, "db", TimeSpan.FromSeconds(1)) { Event = after, Skip = skip };

    private static RunResult Run(HostedScenario scenario, HostedPlan plan, ulong seed) =>
        scenario.Run(new ScenarioRequest { Seed = seed, Choices = new SeededChoices(seed) }, plan).Result;

    private static (string, DateTime)[] DescribeFiles(string folder) =>
        [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal).Select(static file => (file, File.GetLastWriteTimeUtc(file)))];
}
