using System.Data.Common;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>PostgreSQL 12 and later. Values travel as the server's own text, so their types need no support of the provider.</summary>
internal sealed class PostgreSqlDialect() : Dialect("PostgreSQL")
{
    private const string Deadlock = "40P01", LockTimeout = "55P03";
    private const string IsSuperuser = "current_setting('is_superuser')::bool";

    // Identifiers below 16384 belong to the system.
    private const string With = """
        with t as (select c.*, oid::regclass::text id, root, replace(root::text, '"', '') title
          from pg_class c, coalesce(pg_partition_root(oid), oid::regclass) root
          where oid >= 16384 and relkind in ('r', 'p', 'f', 'm') and relpersistence <> 't')
        """;

    private const string Tables = $"""
        {With} select id, root::text, title, (root in (select confrelid from pg_constraint))::int,
          case when relkind = 'f' then 'it is a foreign table' when relkind = 'm' then 'it is a materialized view'
            when oid in (select objid from pg_depend where classid = 'pg_class'::regclass and deptype = 'e') then 'an extension owns it'
            when not has_table_privilege(root, 'delete, truncate') and not has_any_column_privilege(root, 'insert, update')
              then 'the user may not write it' end,
          case when not (has_table_privilege(oid, 'insert') and has_table_privilege(oid, 'delete')) then 'the user lacks a privilege'
            when relhastriggers and not pg_has_role(relowner, 'usage') then 'only its owner may suspend its triggers and foreign keys'
            when row_security_active(oid) or row_security_active(root) then 'row-level security may hide rows'
            when oid in (select ev_class from pg_rewrite where ev_enabled <> 'O' or not {IsSuperuser}) then 'it has a rule'
            when oid in (select conrelid from pg_constraint where contype <> 'f' and not convalidated) then 'a constraint is NOT VALID' end
        from t where relkind <> 'p' order by oid
        """;

    private const string Columns = $"""
        {With} select id, attname::text, (attnum = any(p.conkey))::int,
          (attidentity <> '' or pg_get_expr(adbin, adrelid) like 'nextval(%')::int,
          (select title from pg_constraint f join t on t.oid = confrelid where conrelid = attrelid and attnum = any(conkey)
            order by cardinality(conkey), conname limit 1), ''
        from t join pg_attribute on attrelid = t.oid and attnum > 0 and not attisdropped and attgenerated = ''
          left join pg_constraint p on conrelid = t.oid and contype = 'p' left join pg_attrdef on adrelid = t.oid and adnum = attnum
        order by attnum
        """;

    // Only a superuser may turn foreign keys off. An owner drops them, and adds them again in the order in which they fire.
    private const string Suspensions = $"""
        {With} select id, case when {IsSuperuser} then 'set local session_replication_role = replica'
          else 'set constraints all immediate' end, null, 0::oid from t
        union all select id, format('alter table only %s disable trigger %I', id, tgname),
          format('alter table only %s enable %s trigger %I',
            id, case tgenabled when 'A' then 'always' when 'R' then 'replica' end, tgname), g.oid
        from t join pg_trigger g on tgrelid = t.oid
        where not tgisinternal and (tgenabled in ('A', 'R') or tgenabled = 'O' and not {IsSuperuser})
        union all select id, format('alter table %s drop constraint %I', conrelid::regclass, conname),
          format('alter table %s add constraint %I %s; comment on constraint %2$I on %1$s is %4$L',
            conrelid::regclass, conname, pg_get_constraintdef(f.oid), obj_description(f.oid, 'pg_constraint')), f.oid
        from t join pg_constraint f on confrelid in (t.oid, root) or conrelid = t.oid and not convalidated
        where contype = 'f' and conparentid = 0 and not {IsSuperuser} order by 4
        """;

    // A view is a rule. Writing it may write each table that it mentions.
    private const string Definitions = """
        select replace(name, '"', ''), events, sql from (
          select tgrelid::regclass::text, 7, format('select %s()', tgfoid::regproc) from pg_trigger where not tgisinternal
          union all select ev_class::regclass::text, 7, 'merge ' || pg_get_ruledef(oid) from pg_rewrite where ev_class >= 16384
          union all select oid::regproc::text, 0, coalesce(nullif(prosrc, ''), pg_get_functiondef(oid))
            from pg_proc where oid >= 16384 and prokind in ('f', 'p') and provolatile = 'v'
          union all select confrelid::regclass::text, 4,
              format(case confdeltype when 'c' then 'delete from %s' else 'update %s' end, conrelid::regclass)
            from pg_constraint where confdeltype in ('c', 'n', 'd')
          union all select confrelid::regclass::text, 2, format('update %s', conrelid::regclass)
            from pg_constraint where confupdtype in ('c', 'n', 'd')
          union all select inhparent::regclass::text, 6, format('merge into %s', inhrelid::regclass)
            from pg_inherits join pg_class c on c.oid = inhrelid where not relispartition) d (name, events, sql)
        """;

    public override bool ReadsPastWriters => true;

    public override string Prologue => $"""
        set local lock_timeout = '{LockSeconds}s'; set local statement_timeout = 0; set local extra_float_digits = 3;
        set local datestyle = iso; set local standard_conforming_strings = on; set local jit = off;
        select concat((select sum(xmin::text::bigint) from pg_class where oid >= 16384), ' ',
          (select sum(xmin::text::bigint) from pg_attribute where attrelid >= 16384), ' ',
          (select sum(hashtext(concat(tgrelid, tgfoid, tgenabled, tgdeferrable, conname, convalidated)))
            from pg_trigger left join pg_constraint c on c.oid = tgconstraint))
        """;

    protected override string SessionProperty => "ProcessID";

    protected override string DefaultPort => "5432";

    protected override string RollBackAndBegin => "rollback and chain";

    protected override string UnlockSession => "select pg_advisory_unlock_all()::text";

    public override Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps) => Catalog.Of(
        session.Query(Tables), session.Query(Columns), session.Query(Suspensions), static (name, _) => ColumnOf(name), gaps) with
    {
        Definitions = Catalog.DefinitionsOf(session.Query(Definitions)),
    };

    public override string Select(Table table) => $"select {table.SelectList}, xmin::text, ctid::text from only {table.Sql}";

    public override object? WriterOf(object?[] row) => row[^2];

    // The holder grants a lock as it releases it. In contrast, pg_stat_activity changes only when the waiter wakes up.
    public override bool? WaitsForLock(SqlSession session, int id) =>
        session.Query($"select cardinality(pg_blocking_pids({id}) || pg_safe_snapshot_blocking_pids({id}))") is not [["0"]];

    protected override string Delete(Table table, object?[] row) => $"delete from only {table.Sql} where ctid = '{row[^1]}'";

    protected override string Insert(Table table, object?[] row) =>
        $"insert into {table.Sql} ({table.ColumnList}) overriding system value values ({table.ValuesOf(row)})";

    protected override bool IsLockError(DbException error) => error.SqlState is Deadlock or LockTimeout;

    protected override object CreateFailure(Func<string, Type> typeOf, IOException? reset) => reset is null
        ? New(typeOf("PostgresException"), "deadlock detected", "ERROR", "ERROR", Deadlock)
        : New(typeOf("NpgsqlException"), "Exception while reading from stream", reset);

    // Unlike a cast, concat uses the output function of the type. IS NULL would also hold for a composite value of nulls.
    private static Column ColumnOf(string name)
    {
        string sql = TableLayout.Quote(name);
        return new Column(sql, $"case num_nulls({sql}) when 0 then concat({sql}) end", static value => TableLayout.Literal((string)value));
    }
}
