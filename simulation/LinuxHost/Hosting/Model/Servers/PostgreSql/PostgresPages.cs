// VACUUM marks the pages whose rows all transactions can see, and each write removes that mark. It cannot return while the snapshot
// from before the write is open. So only the unmarked pages can contain a change.

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Finds the pages of a table that may have changed, through its visibility map.</summary>
internal static class PostgresPages
{
    /// <summary>A smaller table is scanned faster than it is prepared.</summary>
    public const int TableBytesMin = 256 << 10;

    private const int PageRowsMax = 291;

    // Fetching each position of a page costs as much as scanning several pages.
    private const int ScanAdvantage = 4;

    /// <summary>Returns false if the server lacks its module pg_visibility, or a table is locked.</summary>
    public static bool TryPrepare(PostgresSession session, IEnumerable<string> tables)
    {
        try
        {
            // Unlike the extension, a temporary function leaves nothing in the application's database.
            session.Query("""
                create function pg_temp.pages(regclass, out page bigint, out visible bool, out frozen bool) returns setof record
                as '$libdir/pg_visibility', 'pg_visibility_map_rel' language c strict
                """);
            session.Query($"vacuum {string.Join(',', tables)}");
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    /// <summary>Returns a condition that holds for all versions of rows that have changed.</summary>
    public static string ConditionOf(PostgresSession session, string tableId) => session.Query($"""
        select array_agg(page) filter (where not visible), count(*) filter (where not visible) * {ScanAdvantage} < count(*)
        from pg_temp.pages({tableId})
        """)[0] switch
    {
        [null, _] => "false",
        [var pages, "t"] =>
            $"ctid = any(array(select format('(%s,%s)', p, i)::tid from unnest('{pages}'::int[]) p, generate_series(1, {PageRowsMax}) i))",
        _ => "true",
    };
}
