using System.Data;
using System.Data.Common;
using System.Runtime.CompilerServices;
using System.Text;
using System.Web;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>SQLite. It keeps storage classes and rowids. Text is read in hex, because it need not be valid.</summary>
internal sealed class SqliteDialect() : Dialect(CallProtocol.Sqlite.Name)
{
    private const int Busy = 5, Locked = 6, IoError = 10;
    private const string Memory = ":memory:", RowId = "_rowid_";

    private const string With = """
        with t as (select printf('main."%w"', name) id, l.* from sqlite_master m join pragma_table_list l using (name)
          where schema = 'main' and m.type = 'table' and name not glob 'sqlite_*' order by m.rowid),
        f as materialized (select t.id, k."from", p.name parent from t, pragma_foreign_key_list(t.name, 'main') k, t p
          where t.type = 'table' and p.name = k."table" collate nocase)
        """;

    // A virtual table keeps its data in shadow tables, which are restored but not reported.
    private const string Tables = $"""
        {With} select id, id, iif(type = 'shadow', '', name), name in (select parent from f),
          iif(type = 'virtual', 'it is a virtual table', null), iif(type = 'virtual', null,
            (select 'a column hides its rowid' from pragma_table_xinfo(t.name, 'main') c where lower(c.name) = '{RowId}')) from t
        """;

    private const string Columns = $"""
        {With} select id, c.name, pk > 0, pk and not wr and c.type like 'integer' and max(pk) over (partition by id) = 1,
          (select parent from f where f.id = t.id and "from" = c.name), (select * from pragma_encoding), cid
        from (select * from t where type <> 'virtual') t, pragma_table_info(t.name, 'main') c
        union all select id, null, 0, 0, null, 'UTF-8', ncol from t where not wr order by 7
        """;

    // Reloading the schema makes virtual tables forget what they have cached.
    private const string Suspensions = $"""
        {With} select id, printf('drop trigger main."%w"', m.name), sql, m.rowid
        from sqlite_master m join t on t.name = tbl_name collate nocase where m.type = 'trigger'
        union all select id, null, 'pragma writable_schema = reset', 0 from t where type = 'shadow' order by 4
        """;

    private const string Definitions = $"""
        {With} select tbl_name, 7, sql from sqlite_master where type = 'trigger'
        union all select k."table", 4, printf(iif(on_delete = 'CASCADE', 'delete from %s', 'update %s'), t.id)
          from t, pragma_foreign_key_list(t.name, 'main') k where t.type = 'table' and on_delete not in ('NO ACTION', 'RESTRICT')
        union all select k."table", 2, printf('update %s', t.id)
          from t, pragma_foreign_key_list(t.name, 'main') k where t.type = 'table' and on_update not in ('NO ACTION', 'RESTRICT')
        union all select v.name, 7, printf('merge into %s', s.id)
          from t v join t s on v.type = 'virtual' and s.type = 'shadow' and instr(s.name, v.name || '_') = 1
        """;

    public override int CommandSeconds => LockSeconds;

    public override string Prologue => "select sql from sqlite_master order by name";

    public override string KeyOf(DbConnection connection) => Locate(connection) switch
    {
        { IsPrivate: true } => $"SQLite connection {RuntimeHelpers.GetHashCode(connection)}",
        { IsInMemory: true, Path: var name } => $"SQLite memory {name}",
        { Path: var path } => $"SQLite file {Try(() => Path.GetFullPath(path))?.ToUpperInvariant()}",
    };

    public override bool IsInMemory(DbConnection connection) => Locate(connection).IsInMemory;

    public override string? FileOf(DbConnection open) => IsInMemory(open) ? null : open.DataSource;

    public override string NameOf(DbConnection connection) => Locate(connection).Path is [_, ..] path ? Path.GetFileName(path) : Memory;

    public override DbConnection CreateConnection(DbConnection original)
    {
        List<string?[]> schemas = original.State == ConnectionState.Open
            ? new SqlSession(original, LockSeconds).Query("pragma database_list") : [];
        if (schemas.Find(static row => row[1] is not ("main" or "temp")) is { } attached)
        {
            throw new DatabaseException($"the attached database {attached[1]} could not be restored");
        }

        // A pooled connection would keep the file open, so that a test could not delete it on Windows.
        return Locate(original).IsPrivate ? original
            : (DbConnection)New(ProviderOf(original.GetType()), $"{original.ConnectionString};Pooling=False");
    }

    public override T InTransaction<T>(SqlSession session, bool writes, Func<T> work)
    {
        // Setting this pragma aborts the open queries of a connection, which may be the application's. So only a restoration does it.
        string? checksKeys = writes ? session.Query("pragma foreign_keys")[0][0] : null;
        bool isOpen = false;
        try
        {
            session.Execute(writes ? "pragma foreign_keys = 0; begin immediate" : "begin");
            isOpen = true;
            T result = work();
            session.Execute("commit");
            return result;
        }
        catch when (isOpen)
        {
            // After some errors, SQLite has already rolled back.
            Try(() => session.Execute("rollback"));
            throw;
        }
        finally
        {
            if (writes)
            {
                session.Execute($"pragma foreign_keys = {checksKeys}");
            }
        }
    }

    public override Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps)
    {
        var catalog = Catalog.Of(session.Query(Tables), session.Query(Columns), session.Query(Suspensions), ColumnOf, gaps);
        foreach (Table table in catalog.Tables)
        {
            try
            {
                session.Execute($"explain {Insert(table, new object?[table.Columns.Count])}");
            }
            catch (DbException failure) when (!IsLockError(failure))
            {
                // It needs a function or a collation that only the connections of the application have.
                table.Refusal ??= failure.Message.TrimEnd('.');
            }
        }

        return catalog with { Definitions = Catalog.DefinitionsOf(session.Query(Definitions)), Qualifier = "main" };
    }

    public override string? VersionOfOthers(DbConnection open) =>
        Try(() => new SqlSession(open, LockSeconds).Query("pragma data_version")[0][0]);

    protected override string Delete(Table table, object?[] row) =>
        table.Columns[^1] is { Sql: RowId } id ? $"delete from {table.Sql} where {id.EqualTo(row[^1])}" : base.Delete(table, row);

    protected override bool IsLockError(DbException error) =>
        Property(error, "SqliteErrorCode") is Busy or Locked || error.Message.Contains("within a transaction", StringComparison.Ordinal);

    protected override object CreateFailure(Func<string, Type> typeOf, IOException? reset) => reset is null
        ? New(typeOf("SqliteException"), "SQLite Error 5: 'database is locked'.", Busy)
        : New(typeOf("SqliteException"), "SQLite Error 10: 'disk I/O error'.", IoError);

    private static (string Path, bool IsInMemory, bool IsPrivate) Locate(DbConnection connection)
    {
        string source = Setting(connection, "Data Source", "DataSource", "Filename") ?? string.Empty;
        string[]? uri = source.StartsWith("file:", StringComparison.Ordinal) ? source["file:".Length..].Split('?', 2) : null;
        string path = uri is null ? source : Uri.UnescapeDataString(uri[0]);
        bool isInMemory = path is "" or Memory || Has("mode", "memory") || Has("vfs", "memdb");
        bool canShareCache = path is not "" && (uri is not null || Has("mode", "memory"));
        bool isShared = (canShareCache && Has("cache", "shared")) || (path is ['/', ..] && Has("vfs", "memdb"));
        return (path, isInMemory, isInMemory && !isShared);

        bool Has(string key, string value) => value.Equals(
            (uri is [_, var query] ? HttpUtility.ParseQueryString(query)[key] : null) ?? Setting(connection, key),
            StringComparison.OrdinalIgnoreCase);
    }

    private static Column ColumnOf(string? name, string encoding)
    {
        string sql = name is null ? RowId : TableLayout.Quote(name);
        return new Column(sql, $"iif(typeof({sql}) = 'text', hex({sql}), {sql})", LiteralOf)
        {
            Text = value => value is string hex ? Encoding.GetEncoding(encoding).GetString(Convert.FromHexString(hex)) : TextOf(value),
        };
    }

    private static string TextOf(object value) => value switch
    {
        byte[] bytes => $"X'{Convert.ToHexString(bytes)}'",
        double real when double.IsInfinity(real) => real < 0 ? "-9.0e+999" : "9.0e+999",
        double real and > -1e15 and < 1e15 when double.IsInteger(real) => $"{SqlSession.TextOf(real)}.0",
        _ => SqlSession.TextOf(value)!,
    };

    private static string LiteralOf(object value)
    {
        if (value is not double real || real == 0 || double.IsInfinity(real))
        {
            return value is string hex ? $"(x'{hex}' || '')" : TextOf(value);
        }

        // SQLite rounds some decimal fractions wrongly. An integer that is scaled by powers of two is exact.
        const int FractionBits = 52, ShiftMax = 62;
        int exponent = Math.ILogB(real) - FractionBits;
        var powers = Enumerable.Range(0, Math.Abs(exponent)).Chunk(ShiftMax).Select(static bits => $"(1 << {bits.Length})");
        return string.Join(exponent < 0 ? '/' : '*', powers.Prepend($"cast({TextOf((long)Math.ScaleB(real, -exponent))} as real)"));
    }
}
