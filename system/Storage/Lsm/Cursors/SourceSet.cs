// The sources of a user-level cursor: the memtables and tables at one moment. There is one cursor for each memtable and level-0 table, and
// one for each lower level. Their range tombstones are merged once, because any of them may hide any older version.

using SimGraph.Storage.Lsm.Memtables;
using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Versions;

namespace SimGraph.Storage.Lsm.Cursors;

/// <summary>The cursors and range tombstones of a tree's memtables and tables. Must be released.</summary>
internal sealed class SourceSet : ILeaseHolder
{
    private readonly List<EntryCursor> _cursors = [];
    private readonly List<LsmTable> _leased = [];
    private readonly List<RangeTombstoneSet> _tombstones = [];

    public IReadOnlyList<EntryCursor> Cursors => _cursors;

    public RangeTombstoneSet Tombstones { get; private set; } = RangeTombstoneSet.Empty;

    public void Add(Memtable memtable)
    {
        _cursors.Add(memtable.OpenCursor());
        _tombstones.Add(memtable.Tombstones);
    }

    /// <summary>Adds a table that may overlap others.</summary>
    public async ValueTask AddTableAsync(OpenTables openTables, LsmTable table, bool fillCache, CancellationToken cancellationToken)
    {
        TableReader? reader = await openTables.LeaseAsync(table, cancellationToken);
        Runtime.Invariant.Check(reader is not null, "a version that is held keeps its tables");
        _leased.Add(table);
        _tombstones.Add(table.Tombstones);
        _cursors.Add(reader.OpenCursor(fillCache));
    }

    /// <summary>Adds tables in key order that share no key.</summary>
    public async ValueTask AddLevelAsync(OpenTables openTables, LsmTable[] tables, bool fillCache, CancellationToken cancellationToken)
    {
        if (tables.Length == 0)
        {
            return;
        }

        _cursors.Add(new LevelCursor(openTables, tables, fillCache));
        foreach (LsmTable table in tables)
        {
            if (table.Summary.RangeTombstones > 0)
            {
                TableReader? reader = await openTables.LeaseAsync(table, cancellationToken);
                Runtime.Invariant.Check(reader is not null, "a version that is held keeps its tables");
                _tombstones.Add(table.Tombstones);
                table.Return();
            }
        }
    }

    /// <summary>Merges the range tombstones; call it after adding the last source.</summary>
    public void Complete() => Tombstones = RangeTombstoneSet.Union(_tombstones);

    public void Release()
    {
        foreach (EntryCursor cursor in _cursors)
        {
            (cursor as ILeaseHolder)?.Release();
        }

        foreach (LsmTable table in _leased)
        {
            table.Return();
        }

        _cursors.Clear();
        _leased.Clear();
    }
}
