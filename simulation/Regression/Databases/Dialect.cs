using System.Data;
using System.Data.Common;
using System.Net.Sockets;
using System.Reflection;
using Microsoft.EntityFrameworkCore;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Faults;

namespace SimGraph.Regression.Databases;

/// <summary>What differs between kinds of databases. The package references no provider, so it finds their members by name.</summary>
internal abstract class Dialect(string name)
{
    /// <summary>How long a statement waits for a lock that the application has not released.</summary>
    protected const int LockSeconds = 5;

    protected const BindingFlags AnyInstance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public CallProtocol Protocol { get; } = new(name, ServerRole.Database) { IsSql = true };

    public virtual int CommandSeconds => 300;

    /// <summary>The number of statements in one command.</summary>
    public virtual int BatchSize => 500;

    /// <summary>Runs first in each transaction. It applies settings, and selects values that change with the schema.</summary>
    public abstract string? Prologue { get; }

    /// <summary>Whether a query waits for no transaction that has only written rows.</summary>
    public virtual bool ReadsPastWriters => false;

    /// <summary>Whether its number of changed rows includes those of a statement with <c>RETURNING</c>.</summary>
    public virtual bool CountsReturnedRows => true;

    protected virtual IsolationLevel Isolation => IsolationLevel.RepeatableRead;

    /// <summary>The property of a connection that has the server's number of its session.</summary>
    protected virtual string SessionProperty => string.Empty;

    protected virtual string? DefaultPort => null;

    /// <summary>Rolls a transaction back and begins an empty one, so that the provider can still end it.</summary>
    protected virtual string? RollBackAndBegin => null;

    /// <summary>Releases the named locks of a session.</summary>
    protected virtual string? UnlockSession => null;

    public static Dialect Of(DbConnection connection) => ProviderOf(connection.GetType()).Namespace switch
    {
        "Microsoft.Data.Sqlite" => new SqliteDialect(),
        "Npgsql" => new PostgreSqlDialect(),
        "MySqlConnector" or "MySql.Data.MySqlClient" => new MySqlDialect(),
        "Microsoft.Data.SqlClient" or "System.Data.SqlClient" => new SqlServerDialect(),
        _ => new ModelDialect(),
    };

    /// <summary>Is equal for all connections to one database. It omits the host, which can have many names.</summary>
    public virtual string KeyOf(DbConnection connection)
    {
        string? port = Setting(connection, "Host", "Server")?.Split(':') is [_, var ofHost] ? ofHost : Setting(connection, "Port");
        return $"{Protocol.Name} {(DefaultPort is null ? null : port ?? DefaultPort)} {NameOf(connection).ToUpperInvariant()}";
    }

    /// <summary>Differs for different databases, even if their keys are equal. One database may have several addresses.</summary>
    public string AddressOf(DbConnection open) => $"{NameOf(open)} at {Try(() => open.DataSource)}";

    public virtual bool IsInMemory(DbConnection connection) => false;

    /// <summary>Null for a database in memory or on a server.</summary>
    public virtual string? FileOf(DbConnection open) => null;

    public virtual string NameOf(DbConnection connection) => Try(() => connection.Database) ?? string.Empty;

    public object? SessionOf(DbConnection open) => Property(open, SessionProperty) is int id and not 0 ? id : null;

    /// <summary>Returns the provider's own exception if possible, because retrying strategies and catch clauses examine it.</summary>
    public DbException CreateFailure(DbConnection connection, MachineFaultKind kind)
    {
        Type provider = ProviderOf(connection.GetType());
        IOException? reset = kind == MachineFaultKind.TransientError ? null
            : new IOException("The connection was reset.", new SocketException((int)SocketError.ConnectionReset));
        return Try(() => CreateFailure(type => provider.Assembly.GetType($"{provider.Namespace}.{type}")!, reset)) as DbException
            ?? new TransientException(reset);
    }

    /// <summary>An injected failure does not reach the server. This releases the locks that a real one would have released.</summary>
    public void ReleaseLocks(DbConnection connection, DbTransaction? aborted, bool losesSession)
    {
        var session = new SqlSession(connection, CommandSeconds) { Transaction = aborted };
        foreach (string sql in new[] { aborted is null ? null : RollBackAndBegin, losesSession ? UnlockSession : null }.OfType<string>())
        {
            Try(() => session.Execute(sql));
        }
    }

    public DatabaseException Translate(Exception error) => error switch
    {
        DatabaseException own => own,
        DbException failed when IsLockError(failed) => new("the application still has an open transaction or a lock") { IsLocked = true },
        _ => new(error.Message.TrimEnd('.')) { Code = (error as DbException)?.SqlState },
    };

    /// <summary>Unlike the connection string of an open connection, a clone has the password and the data source.</summary>
    public virtual DbConnection CreateConnection(DbConnection original) =>
        (DbConnection)((original as ICloneable)?.Clone() ?? New(original.GetType(), original.ConnectionString));

    public virtual T InTransaction<T>(SqlSession session, bool writes, Func<T> work)
    {
        using DbTransaction transaction = session.Transaction = session.Connection.BeginTransaction(Isolation);
        try
        {
            T result = work();
            transaction.Commit();
            return result;
        }
        finally
        {
            session.Transaction = null;
        }
    }

    /// <summary>Only the first call gets the context.</summary>
    public abstract Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps);

    public virtual string Select(Table table) => $"select {table.SelectList} from {table.Sql}";

    public virtual string Limit(int rows) => $" limit {rows}";

    public virtual IEnumerable<string> Undo(List<Snapshot.Difference> differences) =>
        differences.SelectMany(one => one.Surplus.Select(row => Delete(one.Table, row)))
            .Concat(differences.SelectMany(one => one.Missing.Select(row => Insert(one.Table, row))));

    /// <summary>Returns a value that changes whenever another connection commits a write; null if there is none.</summary>
    public virtual string? VersionOfOthers(DbConnection open) => null;

    /// <summary>Identifies the transaction that has written a selected row; null if the server does not tell.</summary>
    public virtual object? WriterOf(object?[] row) => null;

    public virtual bool? WaitsForLock(SqlSession session, int id) => null;

    protected static object New(Type type, params object?[] arguments) =>
        Activator.CreateInstance(type, AnyInstance, null, arguments, null)!;

    protected static object? Property(object owner, string name) => Try(() => owner.GetType().GetProperty(name)?.GetValue(owner));

    protected static string? Setting(DbConnection connection, params string[] synonyms) => Try(() =>
    {
        var settings = new DbConnectionStringBuilder { ConnectionString = connection.ConnectionString };
        return Array.Find(synonyms, settings.ContainsKey) is { } key ? (string)settings[key] : null;
    });

    protected static Type ProviderOf(Type type) => type.BaseType is { IsAbstract: false } parent ? ProviderOf(parent) : type;

    /// <summary>Providers throw all kinds of exceptions for a disposed connection or a wrong setting. An observer must not.</summary>
    protected static T? Try<T>(Func<T?> read)
    {
        try
        {
            return read();
        }
        catch (Exception)
        {
            return default;
        }
    }

    /// <param name="typeOf">Finds a type of the provider.</param>
    /// <param name="reset">The cause of a broken connection; null for a transient error of the server.</param>
    protected virtual object? CreateFailure(Func<string, Type> typeOf, IOException? reset) => null;

    protected virtual bool IsLockError(DbException error) => false;

    protected virtual string Delete(Table table, object?[] row) => $"delete from {table.Sql} where {table.ConditionOnKey(row)}";

    protected virtual string Insert(Table table, object?[] row) =>
        $"insert into {table.Sql} ({table.ColumnList}) values ({table.ValuesOf(row)})";

    private sealed class TransientException(IOException? reset) : DbException(reset?.Message ?? "A transient error has occurred.", reset)
    {
        public override bool IsTransient => true;
    }
}
