using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;

namespace SimGraph.DatabaseClients;

/// <summary>Uses each feature of SQLite that depends on the operating system, and prints one line for it.</summary>
internal static class SqliteChecks
{
    private const string Numbers = "with recursive n(i) as (select 1 union all select i + 1 from n where i < 300)";

    /// <param name="existing">A real database whose table <c>orders</c> is only in its write-ahead log.</param>
    public static void PrintAll(string existing)
    {
        using SqliteConnection memory = Open("Data Source=:memory:");
        Console.WriteLine($"time: {memory.Run("select strftime('%F %H', 'now') || ', ' || strftime('%F %H', 'now', 'localtime')")}");
        Console.WriteLine($"random: {memory.Run("select random()")}");
        Console.WriteLine($"heap limit: {memory.Run("pragma soft_heap_limit")}");
        memory.Run("pragma soft_heap_limit=100000000");
        Console.WriteLine($"loaded by path: {ReadHeapLimitThroughPath()}");
        PrintExisting(existing);
        PrintLocks("wal");
        PrintLocks("delete");
        PrintWriters("private");
        PrintWriters("shared");
        PrintTemporaryFiles();

        // The process ends with a shared database in memory, and with locks.
        Open("Data Source=left;Mode=Memory;Cache=Shared").Run("create table once(a)");
        Open("Data Source=wal.db").Run("begin immediate; insert into t values(0)");
    }

    public static SqliteConnection Open(string settings)
    {
        var connection = new SqliteConnection(settings);
        connection.Open();
        return connection;
    }

    /// <summary>Executes all statements, and returns the first value.</summary>
    public static string Run(this SqliteConnection connection, string statements)
    {
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = statements;
        return $"{command.ExecuteScalar()}";
    }

    private static long ReadHeapLimitThroughPath()
    {
        string processor = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? "x64" : "arm64";
        nint library = NativeLibrary.Load($"{AppContext.BaseDirectory}runtimes/linux-{processor}/native/libe_sqlite3.so");
        return Marshal.GetDelegateForFunctionPointer<HeapLimit>(NativeLibrary.GetExport(library, "sqlite3_soft_heap_limit64"))(-1);
    }

    // Closing the last connection deletes the log, and the real log must not take its place.
    private static void PrintExisting(string path)
    {
        string Use(string statements)
        {
            using SqliteConnection connection = Open($"Data Source={path};Pooling=false");
            return connection.Run(statements);
        }

        const string Insert = "insert into orders values(1); select count(*) from orders";
        Console.WriteLine($"existing: {Use(Insert)} {Use(Insert)} {Use(Insert)}");
        File.Delete(path);
        Console.WriteLine($"deleted: {File.Exists(path)} {Directory.GetFiles(Path.GetDirectoryName(path)!).Length}");
        Console.WriteLine($"tables after deleting: {Use("select count(*) from sqlite_schema")}");
    }

    private static void PrintLocks(string mode)
    {
        using SqliteConnection writer = Open($"Data Source={mode}.db"), other = Open($"Data Source={mode}.db;Default Timeout=1");
        writer.Run($"pragma journal_mode={mode}; create table t(a); begin exclusive; insert into t values(1)");
        string read = Attempt(other, "select count(*) from t");
        other.Run("pragma busy_timeout=60000");
        var watch = Stopwatch.StartNew();
        string write = Attempt(other, "insert into t values(2)");
        writer.Run("commit");
        string rows = other.Run("select count(*) from t");
        Console.WriteLine($"{mode}: read {read}, write {write} after {watch.Elapsed.Minutes} min, then {rows}");
    }

    private static string Attempt(SqliteConnection connection, string statement)
    {
        try
        {
            return connection.Run(statement);
        }
        catch (SqliteException exception)
        {
            return $"error {exception.SqliteErrorCode}";
        }
    }

    private static void PrintWriters(string cache)
    {
        string settings = $"Data Source={cache}.db;Cache={cache}";
        using SqliteConnection first = Open(settings);
        first.Run("pragma journal_mode=wal; create table counter(n); insert into counter values(0)");
        Parallel.For(0, 4, _ =>
        {
            using SqliteConnection connection = Open(settings);
            for (int i = 0; i < 5; i++)
            {
                using SqliteTransaction transaction = connection.BeginTransaction();
                connection.Run($"update counter set n = {connection.Run("select n from counter")} + 1");
                transaction.Commit();
            }
        });
        Console.WriteLine($"{cache} cache: {first.Run("select n from counter")}");
    }

    private static void PrintTemporaryFiles()
    {
        using SqliteConnection connection = Open("Data Source=large.db");
        connection.Run("pragma temp.cache_size=5; pragma cache_size=5; pragma threads=2; pragma mmap_size=10000000");
        connection.Run($"create temp table scratch as {Numbers} select randomblob(4000) b from n");
        connection.Run("create table large as select b from scratch order by b; delete from large where rowid > 10; vacuum");
        Console.WriteLine($"temporary files: {connection.Run("select count(*) from large")} {connection.Run("pragma integrity_check")}");
    }

    private delegate long HeapLimit(long limit);
}
