using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>The functions of SQLite whose calls by the program pass through the simulator.</summary>
internal static unsafe class SqliteExports
{
    private static SqliteLibraries Sqlite => Caller.Process!.Assemblies.Sqlite;

    /// <summary>Returns the function that replaces an export, or 0.</summary>
    public static nint Find(string name) => name switch
    {
        "sqlite3_step" => (nint)(delegate* unmanaged<nint, int>)&Step,
        "sqlite3_reset" => (nint)(delegate* unmanaged<nint, int>)&Reset,
        "sqlite3_close" => (nint)(delegate* unmanaged<nint, int>)&Close,
        "sqlite3_close_v2" => (nint)(delegate* unmanaged<nint, int>)&CloseLater,
        "sqlite3_update_hook" => (nint)(delegate* unmanaged<nint, nint, nint, nint>)&ReplaceHook,
        "sqlite3_blob_write" => (nint)(delegate* unmanaged<nint, nint, int, int, int>)&WriteBlob,
        _ => 0,
    };

    [UnmanagedCallersOnly]
    private static int Step(nint statement)
    {
        const int Done = 101;
        int result = statement != 0 && Sqlite.Stepping is { } step ? step(statement) : (int)Sqlite.Call("sqlite3_step", statement);
        if (result == Done)
        {
            Sqlite.Completed?.Invoke(statement);
        }

        return result;
    }

    [UnmanagedCallersOnly]
    private static int Reset(nint statement)
    {
        int result = (int)Sqlite.Call("sqlite3_reset", statement);
        Sqlite.WasReset?.Invoke(statement);
        return result;
    }

    [UnmanagedCallersOnly]
    private static int Close(nint connection) => Forget("sqlite3_close", connection);

    [UnmanagedCallersOnly]
    private static int CloseLater(nint connection) => Forget("sqlite3_close_v2", connection);

    // A connection has only one hook, and the program's comes first.
    [UnmanagedCallersOnly]
    private static nint ReplaceHook(nint connection, nint hook, nint context)
    {
        Sqlite.Writes.GiveUp();
        return ((delegate* unmanaged<nint, nint, nint, nint>)Sqlite.Find("sqlite3_update_hook"))(connection, hook, context);
    }

    // SQLite calls no hook for this write.
    [UnmanagedCallersOnly]
    private static int WriteBlob(nint blob, nint bytes, int count, int offset)
    {
        Sqlite.Writes.GiveUp();
        return ((delegate* unmanaged<nint, nint, int, int, int>)Sqlite.Find("sqlite3_blob_write"))(blob, bytes, count, offset);
    }

    private static int Forget(string close, nint connection)
    {
        Sqlite.Closing?.Invoke();
        Sqlite.Connections.RemoveAll(known => known.Handle == connection);
        return (int)Sqlite.Call(close, connection);
    }
}
