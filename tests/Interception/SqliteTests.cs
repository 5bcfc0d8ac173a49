using System.Globalization;
using Microsoft.Data.Sqlite;
using SimGraph.Simulation.Kernel;
using SQLitePCL;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>What the random sequences cannot show: threads, crashes, machines, and the ways from SQL to the real computer.</summary>
public sealed class SqliteTests : IDisposable
{
    private const string InMemory = "rows;Mode=Memory;Cache=Shared", Shared = "/rows.db;Cache=Shared";

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    [Theory]
    [InlineData("ATTACH 'file:FOLDER/b?vfs=REAL' AS b; CREATE TABLE b.t(x)", "VFS")]
    [InlineData("ATTACH 'file:FOLDER/b?v' || 'fs=REAL' AS b; CREATE TABLE b.t(x)", "VFS")]
    [InlineData("ATTACH 'file:FOLDER/b?%76fs=REAL&cache=shared' AS b", "VFS")]
    [InlineData("ATTACH 'file:b?mode=memory&cache=shared&vfs=memdb' AS b", "VFS")]
    [InlineData("ATTACH 'file:b?mode=memory&cache=shared&vfs=REAL' AS b", "VFS")]
    [InlineData("VACUUM INTO 'file:FOLDER/b?vfs=REAL'", "VFS")]
    [InlineData("PRAGMA temp_store_directory='FOLDER'", "temp_store_directory")]
    [InlineData("PRAGMA hard_heap_limit=1000000000000", "hard_heap_limit")]
    [InlineData("SELECT load_extension('FOLDER/b')", "extension")]
    public void SQL_that_would_reach_the_real_computer_is_refused(string sql, string report)
    {
        sql = sql.Replace("FOLDER", _folder, StringComparison.Ordinal)
            .Replace("REAL", OperatingSystem.IsWindows() ? "win32" : "unix-none", StringComparison.Ordinal);

        Violation violation = Runs.Failing(_ =>
        {
            using SqliteConnection db = Databases.Open("file:/a.db");
            db.EnableExtensions();
            return Task.FromResult(Record.Exception(() => db.Execute(sql)));
        });

        Assert.Equal("nondeterminism.escape", violation.Name);
        Assert.Contains(report, violation.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_folder));
    }

    [Theory]
    [InlineData("rows;Mode=Memory;Cache=Shared;Vfs=memdb", "SELECT 1")]
    [InlineData("file:/rows?vfs=memdb", "ATTACH 'file:b?mode=memory&cache=shared' AS b")]
    public void A_cache_of_memdb_that_all_processes_would_share_is_refused(string source, string sql) =>
        Assert.Equal("nondeterminism.escape", Runs.Failing(_ => Task.FromResult(Databases.Open(source).Execute(sql))).Name);

    [Fact]
    public void A_blob_from_before_the_run_cannot_be_written()
    {
        using SqliteConnection real = Databases.Open(Path.Join(_folder, "real"));
        real.Execute("CREATE TABLE t(x); INSERT INTO t VALUES (zeroblob(1))");
        using var blob = new SqliteBlob(real, "t", "x", rowid: 1);

        Violation violation = Runs.Failing(async _ =>
        {
            await using SqliteConnection own = Databases.Open(":memory:");
            blob.WriteByte(1);
        });

        Assert.Equal("nondeterminism.escape", violation.Name);
        Assert.Equal(0, blob.ReadByte());
    }

    [Theory]
    [InlineData(InMemory)]
    [InlineData("file:/rows?vfs=memdb")]
    [InlineData("file:rows?vfs=memdb&cache=shared")]
    [InlineData("/rows;Vfs=memdb")]
    public void A_database_in_memory_belongs_to_its_process(string source) => Runs.Passing(async (world, _) =>
    {
        await using SqliteConnection own = Databases.Open(source);
        own.Execute("CREATE TABLE t(x)");
        await world.AddMachine("server", new MachineOptions()).Boot((_, _) =>
        {
            using SqliteConnection first = Databases.Open(source), second = Databases.Open(source);
            first.Execute("CREATE TABLE t(x); INSERT INTO t VALUES (1)");
            Assert.Equal(1L, second.Execute("SELECT COUNT(*) FROM t"));
            return Task.CompletedTask;
        }).Exited;
        Assert.Equal(0L, own.Execute("SELECT COUNT(*) FROM t"));
    });

    [Fact]
    public void A_connection_of_memdb_has_the_clock_of_its_machine() => Runs.Passing(static async _ =>
    {
        await using SqliteConnection first = Databases.Open("file:/rows?vfs=memdb"), second = Databases.Open("file:/rows?vfs=memdb");
        await Task.Delay(TimeSpan.FromMinutes(10));
        long start = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        Assert.Equal(start, first.Execute("SELECT unixepoch()"));
        first.Execute("CREATE TABLE t(x); BEGIN EXCLUSIVE");
        raw.sqlite3_busy_timeout(second.Handle, 60_000);
        Assert.Equal(raw.SQLITE_BUSY, raw.sqlite3_exec(second.Handle, "BEGIN EXCLUSIVE"));
        Assert.InRange(DateTimeOffset.UtcNow.ToUnixTimeSeconds() - start, 60, 200);
    });

    [Fact]
    public void The_local_time_is_that_of_the_machine_and_real_outside_runs()
    {
        const string Query = "SELECT datetime(1000000000, 'unixepoch', 'localtime')";
        var options = new MachineOptions { TimeZone = TimeZoneInfo.CreateCustomTimeZone("east", new(9, 17, 0), "east", "east") };
        object? simulated = null;

        Runs.Passing(async (world, _) => await world.AddMachine("server", options)
            .Boot((_, _) => Task.FromResult(simulated = Databases.Open(":memory:").Execute(Query))).Exited);

        using SqliteConnection real = Databases.Open(":memory:");
        DateTime local = DateTimeOffset.FromUnixTimeSeconds(1_000_000_000).LocalDateTime;
        Assert.Equal("2001-09-09 11:03:40", simulated);
        Assert.Equal(local.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture), real.Execute(Query));
    }

    // Each thread waits for the disk while it holds the real mutex of the cache.
    [Theory]
    [InlineData(Shared, "SELECT 1", "t")]
    [InlineData("file:/main.db", "ATTACH 'file:/rows.db?cache=' || 'shared' AS other", "other.t")]
    [InlineData("file:/main.db", "ATTACH 'file:rows?mode=memory&cache=shared' AS other; CREATE TABLE IF NOT EXISTS u(x)", "other.t")]
    public void Threads_take_turns_in_a_shared_cache(string source, string setup, string table) => Runs.Passing(async _ =>
    {
        SqliteConnection Open()
        {
            SqliteConnection db = Databases.Open(source);
            db.CreateFunction("pause", static () => SpinWait.SpinUntil(static () => false, 1));
            db.Execute($"{setup}; CREATE TABLE IF NOT EXISTS {table}(x); INSERT INTO {table} VALUES (pause())");
            return db;
        }

        SqliteConnection[] connections = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(Open)));
        Assert.Equal(4L, connections[0].Execute($"SELECT COUNT(*) FROM {table}"));
        Array.ForEach(connections, static db => db.Dispose());
    });

    [Fact]
    public void A_process_can_crash_while_it_opens_a_shared_cache() => Runs.Passing(static async (world, _) =>
    {
        Machine machine = world.AddMachine("server", new MachineOptions());
        (var begun, bool isOpen) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), false);
        machine.Boot((_, _) =>
        {
            begun.SetResult();
            Databases.Open(Shared).Dispose();
            return Task.FromResult(isOpen = true);
        });
        await begun.Task;
        machine.Crash();
        Assert.False(isOpen);
        await machine.Boot(static (_, _) => Databases.Open(Shared).DisposeAsync().AsTask()).Exited;
    });

    [Fact]
    public void A_transaction_over_two_files_repeats_its_run()
    {
        static RunResult Run() => Runs.Passing(static _ =>
        {
            using SqliteConnection db = Databases.Open("/a.db");
            return Task.FromResult(db.Execute("ATTACH '/b.db' AS b; BEGIN; CREATE TABLE t(x); CREATE TABLE b.t(x); COMMIT"));
        });

        Assert.Equal(Run().Hash, Run().Hash);
    }

    [Fact]
    public void A_reader_of_a_real_database_sees_the_changes_of_the_run()
    {
        string path = Path.Join(_folder, "real");
        using (SqliteConnection real = Databases.Open(path))
        {
            real.Execute("CREATE TABLE t(x)");
        }

        Runs.Passing(_ =>
        {
            using SqliteConnection reader = Databases.Open($"{path};Mode=ReadOnly"), writer = Databases.Open(path);
            writer.Execute("INSERT INTO t VALUES (1)");
            Assert.Equal(1L, reader.Execute("SELECT COUNT(*) FROM t"));
            return Task.CompletedTask;
        });
    }

    [Fact]
    public void The_settings_of_a_connection_apply() => Runs.Passing(static _ =>
    {
        using SqliteConnection db = Databases.Open("/a.db");
        Assert.Equal(1_000_000L, db.Execute("CREATE TABLE t(x); PRAGMA mmap_size=1000000"));

        // SQLite's threads would be outside the run.
        Assert.Equal(3000L, db.Execute("""
            PRAGMA threads=2; PRAGMA cache_size=1;
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000) INSERT INTO t SELECT randomblob(900) FROM n;
            CREATE INDEX sorted ON t(x); SELECT COUNT(*) FROM t
            """));
        delegate_authorizer deny = static (_, action, _, _, _, _) => action == raw.SQLITE_DELETE ? raw.SQLITE_DENY : raw.SQLITE_OK;
        Assert.Equal(raw.SQLITE_OK, raw.sqlite3_set_authorizer(db.Handle, deny, null));
        Assert.Equal(raw.SQLITE_AUTH, Assert.Throws<SqliteException>(() => db.Execute("DELETE FROM t")).SqliteErrorCode);
        return Task.CompletedTask;
    });

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
