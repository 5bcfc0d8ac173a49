using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Tree;

/// <summary>
/// The memtables and tables that a reader needs, as of one moment. Immutable except for the active memtable, which grows.
/// </summary>
/// <param name="Active">The memtable that receives writes.</param>
/// <param name="Immutable">Closed memtables that are not flushed yet, newest first.</param>
/// <param name="Version">The tables.</param>
internal sealed record TreeState(Memtable Active, Memtable[] Immutable, TreeVersion Version)
{
    /// <summary>Returns false if a table that the edit removes, or the memtable that it flushes, has since been replaced.</summary>
    public bool Allows(VersionEdit edit, Memtable? flushed)
    {
        foreach ((int level, ulong number) in edit.Removed)
        {
            if (!Array.Exists(Version.Levels[level], table => table.Number == number))
            {
                return false;
            }
        }

        return flushed is null || Array.IndexOf(Immutable, flushed) >= 0;
    }
}
