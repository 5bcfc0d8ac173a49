using System.Runtime.InteropServices;

namespace SimGraph.Regression.Calls;

// Microsoft.Data.Sqlite has no diagnostic events. But SQLite itself calls an automatic extension for each new connection, and that can add
// a hook which runs on the thread of each commit. So the writes of Dapper and ADO.NET are seen too, whichever file they open.

/// <summary>Reports each commit to a file of SQLite in this process, and lets it be turned into a rollback.</summary>
internal static class SqliteCommits
{
    private static readonly string[] Libraries = ["e_sqlite3", "e_sqlcipher", "e_sqlite3mc"];

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int Extension(nint connection, nint error, nint routines);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int Hook(nint connection);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate int AddExtension(Extension extension);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate nint SetHook(nint connection, Hook hook, nint argument);

    [UnmanagedFunctionPointer(CallingConvention.Cdecl)]
    private delegate nint FileName(nint connection, [MarshalAs(UnmanagedType.LPUTF8Str)] string schema);

    /// <param name="permits">It must not throw, because native code calls it.</param>
    public static void Subscribe(Predicate<DriverWrite> permits)
    {
        foreach (string name in Libraries)
        {
            if (NativeLibrary.TryLoad(name, typeof(SqliteCommits).Assembly, searchPath: null, out nint library))
            {
                Subscribe(library, permits);
            }
        }
    }

    private static void Subscribe(nint library, Predicate<DriverWrite> permits)
    {
        (SetHook setHook, FileName fileName) = (Import<SetHook>("sqlite3_commit_hook"), Import<FileName>("sqlite3_db_filename"));
        Hook hook = connection => Marshal.PtrToStringUTF8(fileName(connection, "main")) is { } file
            && File.Exists(file) && !permits(new DriverWrite(file, IsFile: true)) ? 1 : 0;
        Extension extension = (connection, _, _) =>
        {
            setHook(connection, hook, connection);
            return 0;
        };

        // SQLite keeps the callbacks until the process ends.
        GCHandle.Alloc(extension);
        Import<AddExtension>("sqlite3_auto_extension")(extension);

        T Import<T>(string function) => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(library, function));
    }
}
