using System.Globalization;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Lists the tables of all schemas. Identifiers below 16384 belong to the system.</summary>
internal static class PostgresCatalog
{
    /// <summary>Selects one value that changes with each change of a table's definition or file.</summary>
    public const string Version = """
        select concat((select sum(xmin::text::bigint) from pg_class where oid >= 16384), ' ',
          (select sum(xmin::text::bigint) from pg_attribute where attrelid >= 16384))
        """;

    /// <summary>Selects the statements that disable and enable each trigger that fires even in the session of a replica.</summary>
    public const string ReplicaTriggers = """
        select format('alter table only %s disable trigger %I;', tgrelid::regclass, tgname),
          format('alter table only %s enable %s trigger %I;',
            tgrelid::regclass, case tgenabled when 'A' then 'always' else 'replica' end, tgname)
        from pg_trigger where tgenabled in ('A', 'R') and (select relkind from pg_class where oid = tgrelid) = 'r'
        """;

    private const string Tables = """
        select c.oid, c.oid::regclass, relkind, inhparent, relfilenode, pg_relation_size(c.oid),
          coalesce(pg_relation_size(nullif(reltoastrelid, 0)), 0), c.oid in (select confrelid from pg_constraint)
        from pg_class c left join pg_inherits on inhrelid = c.oid and relispartition
        where c.oid >= 16384 and relkind in ('r', 'p', 'f') and relpersistence <> 't' order by c.oid
        """;

    // Before version 12, there is no column attgenerated.
    private const string Columns = """
        select attrelid, attname, attnum = any(p.conkey), attidentity <> '' or pg_get_expr(adbin, adrelid) like 'nextval(%',
          (select confrelid from pg_constraint f where f.conrelid = attrelid and f.contype = 'f' and attnum = any(f.conkey)
            order by cardinality(f.conkey), f.oid limit 1)
        from pg_class c join pg_attribute a on attrelid = c.oid and attrelid >= 16384 and attnum > 0 and not attisdropped
          left join pg_constraint p on p.conrelid = c.oid and p.contype = 'p' left join pg_attrdef on adrelid = c.oid and adnum = attnum
        where relkind in ('r', 'p') and (adbin is null or coalesce(to_json(a) ->> 'attgenerated', '') = '') order by attnum
        """;

    /// <summary>
    /// A partition has the columns of its partitioned table, because a generated value may select it. It has that table's name too, unless
    /// the baseline accepts its own.
    /// </summary>
    public static List<PostgresTable> Read(PostgresSession session, RowGaps gaps, Predicate<string> isAccepted)
    {
        List<Relation> relations = session.Query(Tables).ConvertAll(static row => new Relation(
            Id: row[0]!, Sql: row[1]!, Kind: row[2]!, Parent: row[3], File: row[4]!,
            Bytes: Number(row[5]), ToastBytes: Number(row[6]), IsReferenced: row[7] == "t"));
        List<string?[]> columns = session.Query(Columns);
        foreach (Relation foreign in relations.Where(static relation => relation.Kind == "f"))
        {
            gaps.AddTable(foreign.Name, "it is a foreign table");
        }

        List<PostgresTable> tables = relations.FindAll(static relation => relation.Kind == "r").ConvertAll(TableOf);
        return tables.FindAll(static table => table.Layout.Columns is not []);

        Relation? RootOf(string? id) => relations.Find(one => one.Id == id) is { } found ? RootOf(found.Parent) ?? found : null;

        PostgresTable TableOf(Relation relation)
        {
            Relation root = RootOf(relation.Id)!;
            var layout = new TableLayout(isAccepted(relation.Name) ? relation.Name : root.Name, relation.Sql, root.IsReferenced);
            foreach (string?[] row in columns.Where(row => row[0] == root.Id))
            {
                layout.Columns.Add(new TableColumn(row[1]!, IsKey: row[2] == "t", IsSerial: row[3] == "t", RootOf(row[4])?.Name));
            }

            return new PostgresTable(relation.Id, relation.File, layout)
            {
                RootSql = root.Sql,
                Bytes = relation.Bytes,
                ToastBytes = relation.ToastBytes,
            };
        }
    }

    private static long Number(string? text) => long.Parse(text ?? "0", CultureInfo.InvariantCulture);

    private sealed record Relation(
        string Id, string Sql, string Kind, string? Parent, string File, long Bytes, long ToastBytes, bool IsReferenced)
    {
        public string Name => Sql.Replace("\"", null, StringComparison.Ordinal);
    }
}
