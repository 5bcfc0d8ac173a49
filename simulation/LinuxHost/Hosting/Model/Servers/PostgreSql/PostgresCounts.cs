using System.Globalization;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>
/// Finds the unchanged tables of a large schema with one prepared statement, which costs much less than planning queries for each. A table
/// is unchanged if it has as many rows as at the mark, and all of them are older than the mark.
/// </summary>
/// <param name="session">A session that sees the present.</param>
/// <param name="tables">The compared tables. After a change of the schema, they need a new instance.</param>
/// <param name="isRecent">Holds for the rows that may have been written since the mark.</param>
internal sealed class PostgresCounts(PostgresSession session, List<PostgresTable> tables, string isRecent)
{
    /// <summary>With fewer tables, the further round trip saves nothing.</summary>
    public const int TablesMin = 16;

    private readonly List<PostgresTable> _counted = tables.FindAll(CanBeCounted);
    private bool _isPrepared;

    /// <summary>Returns the tables that may have changed.</summary>
    public List<PostgresTable> FindChanged()
    {
        if (_counted.Count < TablesMin)
        {
            return tables;
        }

        if (!_isPrepared)
        {
            session.Query($"deallocate all; prepare counts as select unnest(array[{string.Join(',', _counted.Select(IsUnchanged))}])");
            _isPrepared = true;
        }

        List<string?[]> answers = session.Query("execute counts");
        return [.. tables.Where(static table => !CanBeCounted(table)), .. _counted.Where((_, index) => answers[index] is not ["t"])];
    }

    private static bool CanBeCounted(PostgresTable table) => table is { Copy: [] } or { Copy: not null, IsInSnapshot: true };

    private string IsUnchanged(PostgresTable table) => string.Create(
        CultureInfo.InvariantCulture,
        $"(select count(*) = {table.Copy!.Count} and bool_or({isRecent}) is not true from only {table.Layout.Sql})");
}
