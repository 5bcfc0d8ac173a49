using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>
/// The blocks of rows that watched connections have written, committed or not. SQLite reports no rows of a table without row identifiers,
/// and not those that disappear through <c>REPLACE</c>, a new identifier or a <c>DELETE</c> without a condition.
/// </summary>
internal sealed unsafe class SqliteWrites
{
    /// <summary>The rows of a block differ only in this many low bits of their identifiers.</summary>
    public const int BlockBits = 6;

    private const int BlocksMax = 1000;

    private readonly Dictionary<string, SortedSet<long>> _blocks = new(StringComparer.OrdinalIgnoreCase);
    private bool _isIncomplete;

    /// <summary>The number of statements that are inside SQLite at this moment.</summary>
    public int Running { get; set; }

    /// <summary>Notes that further writes may go unreported.</summary>
    public void GiveUp() => _isIncomplete = true;

    public void Watch(SqliteLibraries sqlite, nint connection)
    {
        // An open transaction may have written already.
        _isIncomplete |= (int)sqlite.Call("sqlite3_get_autocommit", connection) == 0;
        if (!_isIncomplete)
        {
            nint hook = (nint)(delegate* unmanaged<nint, int, nint, nint, long, void>)&OnWrite;
            ((delegate* unmanaged<nint, nint, nint, nint>)sqlite.Find("sqlite3_update_hook"))(connection, hook, 0);
        }
    }

    /// <summary>Forgets the writes so far, unless a transaction may still commit some of them.</summary>
    public void Restart(SqliteLibraries sqlite)
    {
        if (Running == 0 && sqlite.Connections.TrueForAll(one => (int)sqlite.Call("sqlite3_get_autocommit", one.Handle) != 0))
        {
            _blocks.Clear();
        }
    }

    /// <summary>Returns the blocks of all tables with this name, or null if they are unknown.</summary>
    public long[]? BlocksOf(string table) =>
        !_isIncomplete && (_blocks.GetValueOrDefault(table) ?? []) is { Count: < BlocksMax } blocks ? [.. blocks] : null;

    [UnmanagedCallersOnly]
    private static void OnWrite(nint context, int operation, nint database, nint table, long row)
    {
        SqliteWrites writes = Caller.Process!.Assemblies.Sqlite.Writes;
        SortedSet<long> blocks = CollectionsMarshal.GetValueRefOrAddDefault(writes._blocks, Marshal.PtrToStringUTF8(table)!, out _) ??= [];
        if (blocks.Count < BlocksMax)
        {
            blocks.Add(row >> BlockBits);
        }
    }
}
