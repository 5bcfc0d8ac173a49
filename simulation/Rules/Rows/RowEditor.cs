using System.Globalization;

namespace SimGraph.Rules.Rows;

/// <summary>
/// Edits one table of a SQL database. Constraints and triggers apply as they do for the application, so that the state stays one that the
/// schema allows. Its methods block, and throw <see cref="DatabaseException"/>.
/// </summary>
internal abstract class RowEditor(TableLayout layout)
{
    private const int StatementLengthMax = 1 << 20;

    // An application that numbers its rows itself, for example by HiLo, is about to use the next keys.
    private const int KeyDistance = 10_000;

    protected TableLayout Layout => layout;

    /// <summary>An expression whose value is the <see cref="RowChange.Key"/> of a row.</summary>
    protected abstract string KeyText { get; }

    /// <summary>The value that lets the database number a row.</summary>
    protected virtual string NextSerial => "default";

    /// <summary>Follows <c>insert</c> and <c>update</c>, if the schema could otherwise resolve a conflict silently.</summary>
    protected virtual string OnConflict => string.Empty;

    /// <summary>Returns false if the key names no single row.</summary>
    public bool Copy(string key, int count) => EditRow(key, condition =>
    {
        List<EditedColumn> row = ReadRow(condition);
        List<string?[]> indexes = ReadUniqueColumns();

        // Further copies of the same row continue the numbers of the earlier ones.
        int rows = (int)Number($"select count(*) from {layout.Sql}");
        List<EditedColumn> fresh = Compute(() => SelectFresh(row, indexes, rows + count));
        List<Func<int, string?>> values = row.ConvertAll(column => ValuesOf(column, fresh.Contains(column), rows));
        int perStatement = Math.Max(1, StatementLengthMax / row.Sum(static column => column.Literal.Length));
        foreach (int[] copies in Enumerable.Range(1, count).Chunk(perStatement))
        {
            string tuples = Compute(() => string.Join("),(", copies.Select(copy => string.Join(',', values.Select(value => value(copy))))));
            Query($"insert {OnConflict} into {layout.Sql} ({layout.ColumnList}) values ({tuples})");
        }
    });

    /// <summary>Returns false if the key names no single row, or the column cannot be written.</summary>
    public bool Set(string key, string column, string value)
    {
        int index = layout.Columns.FindIndex(one => one.Name == column);
        return index >= 0 && EditRow(key, condition =>
            Query($"update {OnConflict} {layout.Sql} set {TableLayout.Quote(column)} = {LiteralOf(value, index)} where {condition}"));
    }

    protected static int? LengthOf(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out int length) ? length : null;

    protected abstract List<string?[]> Query(string sql);

    /// <summary>Commits the statements of an action, or none of them.</summary>
    protected abstract void InTransaction(Action action);

    /// <summary>See <see cref="IDatabaseServer.Compute"/>.</summary>
    protected abstract T Compute<T>(Func<T> work);

    protected abstract List<EditedColumn> ReadRow(string condition);

    /// <summary>Returns pairs of a unique index or primary key, and the name of one of its columns.</summary>
    protected abstract List<string?[]> ReadUniqueColumns();

    protected virtual string LiteralOf(string? value, int column) => TableLayout.Literal(value);

    // One column of each index suffices. The first ones tend to name the group, such as a tenant, in which the copies must stay.
    private static List<EditedColumn> SelectFresh(List<EditedColumn> row, List<string?[]> indexes, int lastNumber)
    {
        List<EditedColumn> fresh = [];
        foreach (IGrouping<string?, string?[]> index in indexes.GroupBy(static pair => pair[0]).OrderBy(static index => index.Count()))
        {
            List<EditedColumn> columns = [.. index.SelectMany(pair => row.Where(one => one.Column.Name == pair[1]))];
            bool differs = columns.Exists(column => column.NeverCollides || fresh.Contains(column));
            if (!differs && columns.FindLast(CanBeFresh) is { } last)
            {
                fresh.Add(last);
            }
        }

        return fresh;

        bool CanBeFresh(EditedColumn one) => one.Column.References is null && (one.IsNumber || FreshValues.Of(one, lastNumber) is not null);
    }

    private Func<int, string?> ValuesOf(EditedColumn column, bool isFresh, int rows)
    {
        if (!isFresh)
        {
            string same = column.Column is { IsSerial: true, References: null } ? NextSerial : column.Literal;
            return _ => same;
        }

        if (!column.IsNumber)
        {
            return copy => FreshValues.Of(column, rows + copy);
        }

        bool isWholeKey = layout.Columns.TrueForAll(other => other.IsKey == (other == column.Column));
        decimal last = Number($"select max({column.Sql}) from {layout.Sql}");
        return copy => string.Create(CultureInfo.InvariantCulture, $"{last} + {copy + (isWholeKey ? KeyDistance : 0)}");
    }

    private bool EditRow(string key, Action<string> edit)
    {
        bool isFound = false;
        InTransaction(() =>
        {
            string condition = $"{KeyText} = {TableLayout.Literal(key)}";
            isFound = layout.HasKey && Number($"select count(*) from {layout.Sql} where {condition}") == 1;
            if (isFound)
            {
                edit(condition);
            }
        });
        return isFound;
    }

    private decimal Number(string select) => decimal.TryParse(Query(select)[0][0], CultureInfo.InvariantCulture, out decimal number)
        ? number
        : throw new DatabaseException("a column of numbers has another value");
}
