using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>No finalizer frees the native memory of a run. A connection that stays would also keep the run's file system.</summary>
public sealed class SqliteMemoryTests
{
    private delegate void Destructor(nint data);

    [Theory]
    [InlineData("statement")]
    [InlineData("backup")]
    public void A_run_frees_a_connection_that_was_closed_with_unfinished_work(string work)
    {
        bool isFreed = false;
        Destructor destroy = _ => isFreed = true;

        Runs.Passing(platform =>
        {
            SqliteConnection target = Databases.Open(":memory:");
            using SqliteConnection source = Databases.Open(":memory:");
            Assert.Equal(raw.SQLITE_OK, AddCollation(source.Handle!.DangerousGetHandle(), [(byte)'c', 0], raw.SQLITE_UTF8, 0, 0, destroy));
            source.Execute("CREATE TABLE t(x)");
            Assert.Equal(raw.SQLITE_OK, work == "statement" ? raw.sqlite3_prepare_v2(source.Handle, "SELECT 1", out _)
                : raw.sqlite3_backup_step(raw.sqlite3_backup_init(target.Handle, "main", source.Handle, "main"), 1));
            return Task.CompletedTask;
        });

        Assert.True(isFreed);
        GC.KeepAlive(destroy);
    }

    // SQLite calls the destructor when it frees the connection.
    [DllImport("e_sqlite3", EntryPoint = "sqlite3_create_collation_v2")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int AddCollation(nint connection, byte[] name, int encoding, nint data, nint compare, Destructor destroy);
}
