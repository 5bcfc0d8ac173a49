// SQLite runs unchanged, including its own code for files, locks and shared memory. Each set of assemblies gets a private copy of the
// library, whose calls of the C library lead to the simulator. So a process that is killed inside SQLite affects no other process.
//
// A replaced VFS was rejected, because it would bypass SQLite's own code for locks and shared memory.
//
// The statement pragma threads starts no threads.

using System.Runtime.InteropServices;
using SimGraph.Hosting.Guest.Runtime.Libc;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Sqlite;

/// <summary>The copies of SQLite that one hosted process uses. Any library that defines SQLite's functions counts.</summary>
internal sealed class SqliteLibraries
{
    private readonly Dictionary<string, LibraryCopy> _copies = new(StringComparer.Ordinal);
    private LibraryCopy? _first;

    public SqliteHeap Heap { get; } = new();

    public SqliteWrites Writes { get; private set; } = new();

    /// <summary>The name of the first library, such as <c>e_sqlite3</c>; null until the process has loaded one.</summary>
    public string? Name { get; private set; }

    /// <summary>Receives the program's calls of <c>sqlite3_step</c> in the first library.</summary>
    public Func<nint, int>? Stepping { get; set; }

    /// <summary>Receives each statement after <c>sqlite3_reset</c>. It may block.</summary>
    public Action<nint>? WasReset { get; set; }

    /// <summary>Receives each statement that <see cref="Stepping"/> has executed to its end. It may block.</summary>
    public Action<nint>? Completed { get; set; }

    /// <summary>Called before the program closes a connection, with which a database in memory may vanish. It may block.</summary>
    public Action? Closing { get; set; }

    /// <summary>The open connections that <see cref="Stepping"/> has seen, each with the owner of its first statement.</summary>
    public List<(nint Handle, int Owner)> Connections { get; } = [];

    /// <summary>Returns a function of the first library, or 0. Its calls are not observed, and need a thread of the process.</summary>
    public nint Find(string function) => _first!.Find(function);

    /// <summary>Calls a function that takes pointers and integers. A result of the type <c>int</c> needs a cast.</summary>
    public unsafe nint Call(string function, nint first, nint second = 0) =>
        ((delegate* unmanaged<nint, nint, nint>)Find(function))(first, second);

    /// <summary>Whether a P/Invoke of this function calls a copy.</summary>
    public bool Provides(string function) => Name is not null && function.StartsWith("sqlite3", StringComparison.Ordinal);

    /// <summary>Searches for the library of a P/Invoke as the runtime does. Returns the path of its copy if it is SQLite.</summary>
    public string? Search(string name, string folder) =>
        (from place in (string[])[folder, string.Empty]
         from file in (string[])[$"{name}.so", $"lib{name}.so", name, $"lib{name}"]
         select PathOfCopy(Path.Combine(place, file))).FirstOrDefault(static path => path is not null);

    /// <summary>Returns null unless the path, as <c>dlopen</c> takes it, refers to SQLite.</summary>
    public string? PathOfCopy(string path) => Caller.Unsimulated(() =>
    {
        // The original stays loaded, so that the dynamic linker finds it, and not a copy, when it searches by name.
        if (_copies.Values.Any(known => known.Path == path) || !NativeLibrary.TryLoad(path, out nint library))
        {
            return null;
        }

        if (LibraryCopy.FileThatDefines(library, "sqlite3_vfs_register") is not { } file)
        {
            return null;
        }

        Name ??= NativeLibraries.NameOf(file);
        if (!_copies.TryGetValue(file, out LibraryCopy? copy))
        {
            _copies[file] = copy = new LibraryCopy(file, SqliteImports.Find, _first is null ? SqliteExports.Find : static _ => 0);
            _first ??= copy;
        }

        return copy.Path;
    });

    /// <summary>Discards all state of the previous process, which must have ended.</summary>
    public void Reset()
    {
        (Stepping, WasReset, Completed, Closing, Writes) = (null, null, null, null, new());
        Connections.Clear();
        Heap.FreeAll();
        foreach (LibraryCopy copy in _copies.Values)
        {
            copy.Reset();
        }
    }
}
