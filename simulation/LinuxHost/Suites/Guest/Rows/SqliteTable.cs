// SQLite keeps no old versions, so the mark is a copy. SQLite prints it as literals, in blocks of rows. Only the written blocks
// are read again, and only those that differ are parsed.

using System.Globalization;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Suites.Guest.Rows;

/// <summary>A table of SQLite. Each of its rows is a list of literals, which begins with the row identifier or 0.</summary>
internal sealed class SqliteTable(SqliteSession session, TableLayout layout, bool hasRowId) : IMarkedTable<SqliteTable>
{
    private const int BlockBits = SqliteWrites.BlockBits;

    private SortedList<long, string> _marked = [];
    private long _markedCount;
    private List<string> _before = [], _after = [];

    public TableLayout Layout => layout;

    public bool HasChanged => _before.Count + _after.Count > 0;

    private string StoredColumns => (hasRowId ? "_rowid_," : null) + layout.ColumnList;

    /// <summary>Returns false if the table is too large.</summary>
    public bool TryMark()
    {
        _markedCount = Count($"(select 1 from {layout.Sql} limit {RowBudget.CopiedRowsMax + 1})");
        if (_markedCount > RowBudget.CopiedRowsMax)
        {
            return false;
        }

        ReadBlocks("1").ForEach(block => _marked[Number(block[0])] = block[1]);
        return true;
    }

    public bool TryContinue(SqliteTable earlier)
    {
        _marked = earlier._marked;
        _markedCount = earlier._markedCount;
        return _markedCount == 0 || earlier.StoredColumns == StoredColumns;
    }

    /// <param name="written">The blocks that SQLite has reported as written; null if they are unknown.</param>
    public void Compare(long[]? written)
    {
        if (!hasRowId || written is null || !TryCompareOnly(written))
        {
            Subtract([.. _marked.Values], ReadBlocks("1"));
        }
    }

    public List<RowChange> Changes() => layout.Compare(_before.ConvertAll(ValuesOf), _after.ConvertAll(ValuesOf), _markedCount == 1);

    public void Undo()
    {
        foreach (string row in _after)
        {
            string condition = hasRowId ? $"_rowid_ = {Split(row, ',')[0]}" : $"(0,{StoredColumns}) is ({row})";
            session.Query($"delete from {layout.Sql} where {condition}");
        }

        foreach (string row in _before)
        {
            session.Query($"insert into {layout.Sql} ({StoredColumns}) values ({(hasRowId ? row : row["0,".Length..])})");
        }
    }

    /// <summary>Splits text at the separators that are outside of quotes.</summary>
    private static List<string> Split(string text, char separator)
    {
        List<string> parts = [];
        (int start, bool isQuoted) = (0, false);
        for (int i = 0; i < text.Length; i++)
        {
            isQuoted ^= text[i] == '\'';
            if (text[i] == separator && !isQuoted)
            {
                parts.Add(text[start..i]);
                start = i + 1;
            }
        }

        return [.. parts, text[start..]];
    }

    private static string?[] ValuesOf(string row) => [.. Split(row, ',').Skip(1).Select(static literal => literal switch
    {
        "NULL" => null,
        ['\'', .. var text, _] => text.Replace("''", "'", StringComparison.Ordinal),
        _ => literal,
    })];

    // The function quote ends a text at its first NUL.
    public static string LiteralOf(string column) => $"""
        case when typeof({column}) = 'text' and instr({column}, char(0)) then 'cast(x''' || hex({column}) || ''' as text)'
        else quote({column}) end
        """;

    private static string RangeOf(long block) => string.Create(
        CultureInfo.InvariantCulture, $"_rowid_ between {block << BlockBits} and {(block << BlockBits) | ((1 << BlockBits) - 1)}");

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    private long Count(string source) => Number(session.Query($"select count(*) from {source}")[0][0]);

    private List<string[]> ReadBlocks(string condition)
    {
        string position = hasRowId ? "_rowid_" : "0";
        string values = string.Concat(layout.Columns.Select(static column => $"||','||{LiteralOf(TableLayout.Quote(column.Name))}"));
        return session.Query(
            $"select {position}>>{BlockBits}, group_concat({position}{values}, ';') from {layout.Sql} where {condition} group by 1");
    }

    private bool TryCompareOnly(long[] blocks)
    {
        Subtract(
            [.. blocks.Where(_marked.ContainsKey).Select(block => _marked[block])],
            [.. blocks.SelectMany(block => ReadBlocks(RangeOf(block)))]);

        // Each unreported change removes a row. In a table without any reported write, it removes all of them.
        if (blocks is [])
        {
            return Count($"(select 1 from {layout.Sql} limit 1)") == Math.Min(_markedCount, 1);
        }

        // An index may need a collation that only the connections of the program have.
        return Count($"{layout.Sql} not indexed") == _markedCount + _after.Count - _before.Count;
    }

    private void Subtract(List<string> marked, List<string[]> current) => (_before, _after) = Caller.Unsimulated(() =>
    {
        List<string> blocks = current.ConvertAll(static block => block[1]);
        string[] before = [.. marked.Except(blocks).SelectMany(static block => Split(block, ';'))];
        string[] after = [.. blocks.Except(marked).SelectMany(static block => Split(block, ';'))];
        return (before.Except(after).ToList(), after.Except(before).ToList());
    });
}
