using System.Collections;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>The rows of a store of EF Core's InMemory provider. It replaces a row's array of values with each update.</summary>
internal sealed class MemoryRows(object store, List<MemoryEntity> entities) : IMarkedDatabase
{
    private List<Table> _marked = [];

    public string Name => "of the InMemory provider";

    public bool Mark()
    {
        _marked = Caller.Unsimulated(Read);
        return true;
    }

    public List<RowChange> ReadChanges() => Caller.Unsimulated(() => Read().SelectMany(Compare).ToList());

    public void Restore()
    {
        foreach (Table table in Caller.Unsimulated(Read))
        {
            table.Live.Clear();
            Array.ForEach(MarkedRowsOf(table), row => table.Live.Add(row.Key, row.Value));
        }
    }

    public bool DropCreatedTables() => false;

    public void Close() => _marked = [];

    private static IDictionary AsDictionary(object? value) =>
        value as IDictionary ?? throw new DatabaseException("its version is not supported");

    private static DictionaryEntry[] EntriesOf(IDictionary? dictionary) => dictionary is null ? []
        : [.. dictionary.Keys.Cast<object>().Zip(dictionary.Values.Cast<object>(), static (key, value) => new DictionaryEntry(key, value))];

    private static Dictionary<string, string?[]> ByKey(DictionaryEntry[] rows, MemoryEntity entity) =>
        rows.Select(static row => Array.ConvertAll((object?[])row.Value!, static value => ObjectGraph.TextOf(value, NotedGaps.Add)))
            .GroupBy(row =>
                string.Join(", ", entity.Columns.Zip(row).Where(static one => one.First.IsKey).Select(static one => one.Second)))
            .ToDictionary(static same => same.Key, static same => same.First());

    private static RowChange ChangeOf(MemoryEntity entity, string key, string?[]? old, string?[]? current) => new(entity.Name, key)
    {
        KeyName = string.Join(", ", entity.Columns.Where(static column => column.IsKey).Select(static column => column.Name)),
        Kind = old is null ? RowChangeKind.Inserted : current is null ? RowChangeKind.Deleted : RowChangeKind.Updated,
        IsReferenced = entity.IsReferenced,
        Secrecy = SecretColumns.ScopeOf(entity.Columns.Select(static column => column.Name).Zip((current ?? old)!)),
        Columns =
        [
            .. from column in entity.Columns.Index()
               let change = new ColumnChange(column.Item.Name, old?[column.Index], current?[column.Index])
               where old is null || current is null || change.Old != change.New
               select change with { IsSerial = column.Item.IsSerial, References = column.Item.References },
        ],
    };

    private List<Table> Read() =>
    [
        .. from table in EntriesOf(Members.Read(store, DataHooks.Tables.Name) is { } tables ? AsDictionary(tables) : null)
           let rows = AsDictionary(Members.Read(table.Value, DataHooks.TableRows.Name))
           select new Table(table.Key, rows, EntriesOf(rows)),
    ];

    private DictionaryEntry[] MarkedRowsOf(Table table) => _marked.Find(marked => marked.Live == table.Live)?.Rows ?? [];

    private IEnumerable<RowChange> Compare(Table table)
    {
        DictionaryEntry[] marked = MarkedRowsOf(table);
        if (marked.Select(static row => row.Value).SequenceEqual(table.Rows.Select(static row => row.Value)))
        {
            return [];
        }

        MemoryEntity entity = entities.FindLast(known => known.Type == table.Key || known.FullName == table.Key as string)
            ?? throw new DatabaseException("a table has changed without a save");
        Dictionary<string, string?[]> before = ByKey(marked, entity), after = ByKey(table.Rows, entity);
        return before.Keys.Union(after.Keys)
            .Select(key => ChangeOf(entity, key, before.GetValueOrDefault(key), after.GetValueOrDefault(key)))
            .Where(static change => change.Columns is not []);
    }

    private sealed record Table(object Key, IDictionary Live, DictionaryEntry[] Rows);
}
