using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Screens requests of tests/Programs/DatabaseTests. They share one test, because a warm process is much cheaper.</summary>
[Collection(typeof(WarmAssemblies.OfDatabases))]
public sealed class CommittedRowsTests(WarmAssemblies assemblies)
{
    private static readonly Expected Awkward = new(
        [
            "Updated Odd items 1: 4", "Deleted Odd items 2: 2  6", "Deleted parts 2/x: 2>Odd items x", "Inserted parts 3/y: 3>Odd items y",
            "Inserted notes : same", "Deleted emptied 8: 8", "Deleted moved 1: 1", "Inserted moved 900: 900",
        ],
        "The table large is not compared");

    private static readonly Dictionary<string, Expected> Cases = new()
    {
        ["RowTests.PostgreSql"] = Awkward,
        ["RowTests.SqliteFile"] = Awkward,
        ["RowTests.SqliteMemory"] = Awkward,
        ["SchemaTests.PostgreSql"] = new(
            ["Updated widened 1: 6", "Deleted other.truncated : 7", "Inserted parted : 3", "Inserted created 1: 1>widened"],
            "table dropped"),
        ["SchemaTests.Sqlite"] = new(
            ["Deleted search_terms : cast(x'610062' as text)", "Inserted created 1: 1>widened", "Inserted archive : 4"],
            "virtual table", "attached database scratch", "table dropped", "table widened"),
        ["SchemaTests.NewDatabase"] = new(["Inserted created : 1"]),
        ["SchemaTests.Maintenance"] = new(["Deleted stock : 1", "Inserted accepted : 2"], "table wide", "table fresh"),
        ["SchemaTests.Template"] = new(["Unknown  : "], "The rows on db could not be compared"),
        ["LoginTests.Cleartext"] = new(["Inserted visits : 1"]),
        ["LoginTests.Md5"] = new(["Inserted visits : 1"]),
        ["LoginTests.ScramWithTls"] = new(["Inserted visits : 1"]),
        ["LoginTests.UnknownPassword"] = new(["Unknown  : "], "password authentication failed"),
    };

    [Fact]
    public void Each_database_shows_the_same_changes_after_every_restoration_or_names_its_gaps()
    {
        InstalledPrograms.RequireServer("postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        TestAssembly assembly = assemblies.OpenDatabaseTests("compose.yaml");
        IReadOnlyList<TestMethod> tests =
            TestFilter.Apply([.. Cases.Keys], assembly.Run(new TestRun([], TestRun.QuietSeed), cancellation).Found);

        Assert.All(Cases.Keys, name =>
        {
            TestMethod test = tests.Single(one => one.Name.EndsWith(name, StringComparison.Ordinal));
            var plan = new RequestPlan { Target = 0, AcceptedTables = ["accepted"] };
            var run = new TestRun([test], TestRun.QuietSeed) { Job = new ScreenJob(plan), IsDescribed = name == "LoginTests.Md5" };
            TestRunResult result = assembly.Run(run, cancellation);

            var report = result.Report as ScreenReport;
            Assert.True(report is { References: [_, ..] }, result.Message);
            Check(Cases[name], report);
            if (run.IsDescribed)
            {
                string sent = string.Concat(result.Events.Select(static one => one.Payload));
                Assert.Contains("INSERT INTO visits", sent, StringComparison.Ordinal);
                Assert.DoesNotContain("txid_current_snapshot", sent, StringComparison.Ordinal);
            }
        });
    }

    [Fact]
    public void MariaDB_shows_the_same_changes_after_every_restoration()
    {
        InstalledPrograms.Require("mariadbd", "/usr/sbin");
        InstalledPrograms.RequireTracing();
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        TestAssembly assembly = assemblies.OpenDatabaseTests("mariadb.yaml");
        var run = new TestRun([new("SimGraph.DatabaseTests.RowTests", "MariaDb")], TestRun.QuietSeed) { Job = new ScreenJob(new()) };

        TestRunResult result = assembly.Run(run, cancellation);

        var report = result.Report as ScreenReport;
        Assert.True(report is { References: [_, _, ..] }, result.Message);
        Check(new(Awkward.Rows[..4]), report);
    }

    [Fact, Nightly("hosting")]
    public void Rows_are_copied_and_updated_within_their_constraints_and_can_become_the_mark()
    {
        InstalledPrograms.RequireServer("postgres");
        AssertPasses("compose.yaml", "EditTests", "PostgreSql", "SqliteFile", "SqliteMemory");
    }

    [Fact, Nightly("hosting")]
    public void Rows_of_MariaDB_are_copied_and_updated()
    {
        InstalledPrograms.Require("mariadbd", "/usr/sbin");
        InstalledPrograms.RequireTracing();
        AssertPasses("mariadb.yaml", "EditTests", "MariaDb");
    }

    [Fact]
    public void Keys_of_all_types_are_compared_and_restored_with_their_times_to_live()
    {
        InstalledPrograms.RequireServer("redis");
        AssertPasses("redis.yaml", "KeyTests", "Types", "Lifetimes", "Limits");
    }

    /// <summary>Runs tests that call the simulator and check its answers themselves.</summary>
    private void AssertPasses(string compose, string type, params string[] methods)
    {
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        TestAssembly assembly = assemblies.OpenDatabaseTests(compose);
        Assert.All(methods, method =>
        {
            var run = new TestRun([new($"SimGraph.DatabaseTests.{type}", method)], TestRun.QuietSeed) { Job = new ObserveJob() };
            TestRunResult result = assembly.Run(run, cancellation);
            Assert.True(result.Verdict == TestVerdict.Passed, $"{result.Message} {string.Join(' ', result.Frames)}");
        });
    }

    private static void Check(Expected expected, ScreenReport report)
    {
        IEnumerable<string> reasons = report.Gaps.Except([RequestGaps.NoFactory]).Select(static gap => gap.Reason);
        Assert.Equal(expected.Gaps, reasons, static (part, reason) => reason.Contains(part, StringComparison.Ordinal));
        Assert.Empty(report.Remaining);
        Assert.All(report.References, reference => Assert.Equal(expected.Rows, reference.First.Rows.Select(Describe)));
        if (expected == Awkward)
        {
            Assert.Empty(report.Trials.First(static one => one.Trial.Kind.Fault == MachineFaultKind.TransientError).First.Rows);
        }
    }

    // Further columns differ between the databases.
    private static string Describe(RowChange row) =>
        $"{row.Kind} {row.Table} {row.Key}: {string.Join(' ', row.Columns.Take(3).Select(Describe))}";

    private static string Describe(ColumnChange column) => $"{column.New ?? column.Old}>{column.References}".TrimEnd('>');

    private sealed record Expected(string[] Rows, params string[] Gaps);
}
