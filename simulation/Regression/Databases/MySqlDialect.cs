using System.Data.Common;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>MySQL and MariaDB. It covers the database of the connection, since the server's other ones may not be disposable.</summary>
internal sealed class MySqlDialect() : Dialect("MySQL")
{
    private const int LockTimeout = 1205, Deadlock = 1213;
    private const string Id = "concat('`', replace(t.table_name, '`', '``'), '`')";
    private const string Keys = "information_schema.key_column_usage where table_schema = database()";

    // Dropping a trigger would commit, so a crash could lose it.
    private const string Tables = $"""
        select {Id}, {Id}, table_name, table_name in (select referenced_table_name from {Keys}), null,
          case when table_type <> 'BASE TABLE' then 'the server records its history'
            when engine not in (select engine from information_schema.engines where transactions = 'YES') then 'it has no transactions'
            when table_name in (select event_object_table from information_schema.triggers where event_object_schema = database()
              and event_manipulation <> 'UPDATE') then 'the server cannot suspend its triggers' end
        from information_schema.tables t where table_schema = database() and table_type in ('BASE TABLE', 'SYSTEM VERSIONED') order by 3
        """;

    private const string Columns = $"""
        select {Id}, column_name, column_key = 'PRI', extra like '%auto_increment%', parent, cast(data_type as char)
        from information_schema.columns t left join (select table_name, column_name, min(referenced_table_name) parent
          from {Keys} group by 1, 2) k using (table_name, column_name)
        where table_schema = database() and coalesce(generation_expression, '') = '' order by ordinal_position
        """;

    private const string Definitions = """
        select event_object_table, case event_manipulation when 'INSERT' then 1 when 'UPDATE' then 2 else 4 end, action_statement
          from information_schema.triggers where event_object_schema = database();
        select table_name, 7, concat('merge ', view_definition) from information_schema.views where table_schema = database();
        select routine_name, 0, routine_definition from information_schema.routines where routine_schema = database();
        select referenced_table_name, 4, concat(if(delete_rule = 'CASCADE', 'delete from `', 'update `'), constraint_schema, '`.`',
            table_name, '`') from information_schema.referential_constraints
          where unique_constraint_schema = database() and delete_rule not in ('NO ACTION', 'RESTRICT');
        select referenced_table_name, 2, concat('update `', constraint_schema, '`.`', table_name, '`')
          from information_schema.referential_constraints
          where unique_constraint_schema = database() and update_rule not in ('NO ACTION', 'RESTRICT')
        """;

    private const string OtherDatabases = "select schema_name from information_schema.schemata where schema_name <> database()";

    public override bool ReadsPastWriters => true;

    public override bool CountsReturnedRows => false;

    public override string Prologue => $"""
        set sql_mode = 'NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES', time_zone = '+00:00', foreign_key_checks = 0,
          lock_wait_timeout = {LockSeconds}, innodb_lock_wait_timeout = {LockSeconds};
        show global status where variable_name regexp '^Com_(create|alter|drop|rename)_(table|db|trigger|view|procedure|function)$'
        """;

    protected override string SessionProperty => "ServerThread";

    protected override string DefaultPort => "3306";

    protected override string RollBackAndBegin => "rollback and chain";

    protected override string UnlockSession => "select release_all_locks()";

    public override T InTransaction<T>(SqlSession session, bool writes, Func<T> work)
    {
        try
        {
            return base.InTransaction(session, writes, work);
        }
        finally
        {
            // The connection returns to the pool of the application, which may not reset it.
            Try(() => session.Execute("""
                set sql_mode = default, time_zone = default, foreign_key_checks = 1,
                  lock_wait_timeout = default, innodb_lock_wait_timeout = default
                """));
        }
    }

    public override Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps) => NameOf(session.Connection) is ""
        ? throw new DatabaseException("the connection string names no database")
        : Catalog.Of(session.Query(Tables), session.Query(Columns), [], ColumnOf, gaps) with
        {
            Definitions = Catalog.DefinitionsOf(session.Query(Definitions)),
            Qualifier = NameOf(session.Connection),
            OtherDatabases = session.Query(OtherDatabases).ConvertAll(static row => row[0]!),
        };

    // The state of a thread lasts until it wakes up, so the lock itself must confirm it.
    public override bool? WaitsForLock(SqlSession session, int id)
    {
        (string? state, string? sql) = Activity();
        bool? isHeld = state switch
        {
            "User lock" => IsNamedLockHeld(session, id, sql ?? string.Empty),
            not null when Regex.IsMatch(state, "^Waiting for .* lock$") =>
                session.Query("show open tables where `Database` = database() and In_use > 0") is [] ? null : true,
            _ => WaitsInInnoDb(session, id),
        };
        return isHeld is true ? Activity() == (state, sql) : isHeld;

        (string? State, string? Sql) Activity() =>
            session.Query("show full processlist").Find(row => row[0] == $"{id}") is { } row ? (row[6], row[7]) : default;
    }

    // Neither the collation may select another row, nor the key one that another client has changed since the transaction read it.
    protected override string Delete(Table table, object?[] row)
    {
        IEnumerable<string> equalities = table.Columns.Select((column, i) => $"hex({column.Read}) <=> hex({Quote(row[i])})");
        string all = string.Join(" and ", equalities);
        return table.Layout.HasKey ? $"{base.Delete(table, row)} and {all}" : $"delete from {table.Sql} where {all} limit 1";
    }

    protected override bool IsLockError(DbException error) => Property(error, "Number") is LockTimeout or Deadlock;

    protected override object CreateFailure(Func<string, Type> typeOf, IOException? reset)
    {
        const string Message = "Deadlock found when trying to get lock; try restarting transaction";
        Type type = typeOf("MySqlException");
        return (type.Namespace, reset) switch
        {
            ("MySqlConnector", null) => New(type, Enum.ToObject(typeOf("MySqlErrorCode"), Deadlock), "40001", Message),
            ("MySqlConnector", _) => New(type, "Failed to read the result set.", reset.InnerException),
            (_, null) => New(type, Message, Deadlock),
            _ => New(type, "Fatal error encountered during command execution.", reset),
        };
    }

    private static bool? IsNamedLockHeld(SqlSession session, int id, string sql)
    {
        const string Constant = @"\s*(?:'[^'\\]*'|\d+)\s*";
        MatchCollection calls = Regex.Matches(sql, $@"(?i)get_lock\s*\((?:({Constant}|concat\({Constant}(?:,{Constant})*\)),)?");
        return calls is [{ Groups: [_, { Success: true } name] }]
            ? session.Query($"select is_used_lock({name.Value}) <> {id}") is [["1"]] : null;
    }

    // The table INNODB_TRX is a cache, which is not refreshed while it is polled. The status needs the privilege PROCESS.
    private static bool? WaitsInInnoDb(SqlSession session, int id) =>
        Try(() => session.Query("show engine innodb status"))?[0][2]?.Split("LIST OF TRANSACTIONS FOR EACH SESSION", 2) is [_, var list]
            ? Regex.Matches(list, @"\nLOCK WAIT .*\n\w+ thread id (\d+),").Any(match => match.Groups[1].Value == $"{id}") : null;

    private static string Quote(object? text) => TableLayout.Literal((string?)text).Replace(@"\", @"\\", StringComparison.Ordinal);

    private static Column ColumnOf(string name, string type)
    {
        string sql = $"`{name.Replace("`", "``", StringComparison.Ordinal)}`";

        // The text of a float has too few digits to restore it.
        return Regex.IsMatch(type, "binary|blob|bit|geom|point|linestring|polygon|vector")
            ? new Column(sql, $"hex({sql})", static hex => hex is "" ? "''" : $"0x{hex}")
            : new Column(sql, $"convert({sql}{(type == "float" ? " + 0e0" : null)} using utf8mb4)", Quote);
    }
}
