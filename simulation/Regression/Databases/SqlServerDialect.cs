using System.Data;
using System.Data.Common;
using System.Reflection;
using System.Runtime.InteropServices;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>SQL Server 2016 and later. No test runs these statements, so they accept only plain tables.</summary>
internal sealed class SqlServerDialect() : Dialect("SQL Server")
{
    private const int Deadlock = 1205, LockTimeout = 1222, ConnectionReset = 10054;

    private const string With = """
        with t as (select *, quotename(schema_name(schema_id)) + '.' + quotename(name) id,
          iif(schema_id = schema_id(), '', schema_name(schema_id) + '.') + name title from sys.tables where is_ms_shipped = 0)
        """;

    private const string Tables = $"""
        {With} select id, id, title, iif(object_id in (select referenced_object_id from sys.foreign_keys), 1, 0), null,
          case when temporal_type <> 0 or is_memory_optimized = 1 or is_filetable = 1 or is_external = 1 then 'it is no plain table'
            when has_perms_by_name(id, 'OBJECT', 'CONTROL') = 0 then 'the user lacks the permission CONTROL'
            when object_id in (select target_object_id from sys.security_predicates) then 'row-level security may hide rows'
            when object_id in (select object_id from sys.columns where type_name(system_type_id) = 'sql_variant' or is_hidden = 1
              or is_masked = 1 or is_column_set = 1 or encryption_type is not null) then 'one of its columns cannot be copied' end
        from t order by title
        """;

    private const string Columns = $"""
        {With} select t.id, c.name, (select count(*) from sys.indexes i
            join sys.index_columns k on k.object_id = i.object_id and k.index_id = i.index_id
            where i.is_primary_key = 1 and i.object_id = c.object_id and k.column_id = c.column_id), cast(c.is_identity as int),
          (select min(p.title) from sys.foreign_key_columns f join t p on p.object_id = f.referenced_object_id
            where f.parent_object_id = c.object_id and f.parent_column_id = c.column_id), isnull(type_name(c.system_type_id), 'binary')
        from t join sys.columns c on c.object_id = t.object_id
        where c.is_computed = 0 and c.system_type_id <> type_id('timestamp') order by c.column_id
        """;

    private const string Suspensions = $"""
        {With} select t.id, concat('alter table ', c.id, ' nocheck constraint ', quotename(f.name)),
          concat('alter table ', c.id, iif(f.is_not_trusted = 1, '', ' with check'), ' check constraint ', quotename(f.name))
        from sys.foreign_keys f join t c on c.object_id = f.parent_object_id
          join t on t.object_id in (f.parent_object_id, f.referenced_object_id) where f.is_disabled = 0
        union all select t.id, concat('alter table ', t.id, ' disable trigger ', quotename(g.name)),
          concat('alter table ', t.id, ' enable trigger ', quotename(g.name))
        from sys.triggers g join t on t.object_id = g.parent_id where g.is_disabled = 0
        """;

    private const string Definitions = $"""
        {With} select t.title, 7, object_definition(g.object_id) from sys.triggers g join t on t.object_id = g.parent_id
        union all select name, iif(type = 'V', 7, 0), concat(iif(type = 'V', 'merge ', ''), object_definition(object_id))
          from sys.objects where type in ('V', 'P') and is_ms_shipped = 0
        union all select p.title, iif(f.update_referential_action = 0, 4, 6), concat('merge into ', c.id) from sys.foreign_keys f
          join t p on p.object_id = f.referenced_object_id join t c on c.object_id = f.parent_object_id
          where f.delete_referential_action + f.update_referential_action > 0
        """;

    // Without xact_abort, a batch continues after an error.
    public override string Prologue => $"""
        set xact_abort on; set lock_timeout {LockSeconds * 1000}; select checksum_agg(object_id) from sys.objects;
        select checksum_agg(checksum(object_id, name, user_type_id)) from sys.columns
        """;

    // A stricter level would stay with the pooled connection, and its read locks could deadlock with the application.
    protected override IsolationLevel Isolation => IsolationLevel.ReadCommitted;

    protected override string SessionProperty => "ServerProcessId";

    public override string NameOf(DbConnection connection) => Setting(connection, "Initial Catalog", "Database") ?? "master";

    public override Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps) =>
        Catalog.Of(session.Query(Tables), session.Query(Columns), session.Query(Suspensions), ColumnOf, gaps) with
        {
            Definitions = Catalog.DefinitionsOf(session.Query(Definitions)),
        };

    public override string Limit(int rows) => $" order by (select null) offset 0 rows fetch next {rows} rows only";

    public override bool? WaitsForLock(SqlSession session, int id) => Try<bool?>(() => session.Query(
        $"select 1 from sys.dm_tran_locks where request_session_id = {id} and request_status in ('WAIT', 'CONVERT')") is not []);

    protected override string Delete(Table table, object?[] row)
    {
        IEnumerable<string> equalities = table.Columns.Select((column, i) =>
            row[i] is { } value ? $"convert(varbinary(max), {column.Read}) = {BytesOf(value)}" : $"{column.Sql} is null");
        return table.Layout.HasKey ? base.Delete(table, row) : $"delete top (1) from {table.Sql} where {string.Join(" and ", equalities)}";
    }

    protected override string Insert(Table table, object?[] row) => table.Layout.Columns.Exists(static column => column.IsSerial)
        ? $"set identity_insert {table.Sql} on; {base.Insert(table, row)}; set identity_insert {table.Sql} off" : base.Insert(table, row);

    protected override bool IsLockError(DbException error) => Property(error, "Number") is Deadlock or LockTimeout;

    protected override object? CreateFailure(Func<string, Type> typeOf, IOException? reset)
    {
        (int number, byte severity, string message) = reset is null
            ? (Deadlock, (byte)13, "Transaction was deadlocked on lock resources with another process. Rerun the transaction.")
            : (ConnectionReset, (byte)20, "A transport-level error has occurred when receiving results from the server.");
        object errors = New(typeOf("SqlErrorCollection"));
        object error = New(typeOf("SqlError"), number, (byte)0, severity, "", message, "", 0, reset);
        errors.GetType().GetMethod("Add", AnyInstance)!.Invoke(errors, [error]);
        return typeOf("SqlException")
            .GetMethod("CreateException", BindingFlags.Static | BindingFlags.NonPublic, [errors.GetType(), typeof(string)])!
            .Invoke(null, [errors, ""]);
    }

    // In a quoted text, the server would remove a backslash before a line break.
    private static string BytesOf(object value) =>
        $"0x{Convert.ToHexString(value as byte[] ?? MemoryMarshal.AsBytes(((string)value).AsSpan()))}";

    private static Column ColumnOf(string name, string type)
    {
        string sql = $"[{name.Replace("]", "]]", StringComparison.Ordinal)}]";
        int exactStyle = type switch
        {
            "float" or "real" => 3,
            "money" or "smallmoney" => 2,
            "date" or "time" or "datetime" or "datetime2" or "smalldatetime" or "datetimeoffset" => 126,
            _ => 0,
        };
        return type is "binary" or "varbinary" or "image" ? new Column(sql, $"convert(varbinary(max), {sql})", BytesOf)
            : new Column(sql, $"convert(nvarchar(max), {sql}, {exactStyle})", static text => $"convert(nvarchar(max), {BytesOf(text)})");
    }
}
