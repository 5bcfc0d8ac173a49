using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace SimGraph.Tests.Interception;

/// <summary>Opens and queries SQLite databases.</summary>
internal static class Databases
{
    public static SqliteConnection Open(string source)
    {
        var connection = new SqliteConnection($"Data Source={source};Pooling=False");
        connection.Open();
        return connection;
    }

    public static object? Execute(this SqliteConnection connection, string sql)
    {
#pragma warning disable CA2100 // The tests pass constants.
        using var command = new SqliteCommand(sql, connection);
#pragma warning restore CA2100
        return command.ExecuteScalar();
    }

    public static int Control(sqlite3 connection, int operation, ref int value) => Control(connection, schema: 0, operation, ref value);

    [DllImport("e_sqlite3", EntryPoint = "sqlite3_file_control")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Control(sqlite3 connection, nint schema, int operation, ref int value);
}
