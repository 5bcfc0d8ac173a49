using System.Data.Common;
using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;
using SimGraph.Simulation.Trace.Messages;
using AmbientTransaction = System.Transactions.Transaction;

namespace SimGraph.Regression.Calls;

/// <summary>A command, a BEGIN or a COMMIT that EF Core is about to send. Create it on the thread that sends it.</summary>
internal sealed partial class DatabaseCall(object id, DbContext? context, DbConnection connection, string sql, DbTransaction? transaction)
{
    /// <summary>What its later events refer to: its command, or the context of its transaction.</summary>
    public object Id => id;

    public DbContext? Context => context;

    public DbConnection Connection => connection;

    /// <summary>A <see cref="DbTransaction"/>, that of a <c>TransactionScope</c>, or null.</summary>
    public object? Transaction { get; } = (object?)transaction ?? AmbientTransaction.Current;

    /// <summary>Identifies that transaction. Npgsql has one object for all transactions of a connection.</summary>
    public object? TransactionId { get; } =
        transaction is null ? AmbientTransaction.Current : context?.Database.CurrentTransaction ?? (object)transaction;

    public Dialect Dialect => Dialect.Of(connection);

    /// <summary>Equal for all calls to one database.</summary>
    public string Database => field ??= Dialect.KeyOf(connection);

    /// <summary>See <see cref="Dialect.AddressOf"/>.</summary>
    public string Address { get; } = Dialect.Of(connection).AddressOf(connection);

    /// <param name="beginsTransaction">Whether it is the first call of a transaction whose BEGIN was not seen.</param>
    public ObservedCall Describe(bool beginsTransaction = false)
    {
        string standard = sql.Contains('"', StringComparison.Ordinal) ? sql : SqlToken.WithStandardQuotes(sql);
        SqlStatement[] statements = SqlStatement.AllIn(beginsTransaction ? $"BEGIN; {standard}" : standard);
        ILookup<string, object?> values = ((id as DbCommand)?.Parameters.Cast<DbParameter>() ?? [])
            .ToLookup(static one => one.ParameterName.TrimStart('@', ':', '$'), static one => one.Value);
        string withValues = Parameter().Replace(standard, name => values[name.Value[1..]].Select(LiteralOf).FirstOrDefault(name.Value));
        string text = MessageText.Line(SqlText.Shorten(new SqlSecrets(withValues).Text), SqlText.LineMax);
        CallProtocol protocol = Dialect.Protocol;
        return new ObservedCall(SqlText.ShapeOf(SqlText.Shorten(standard)), text)
        {
            Protocol = protocol,
            Server = protocol.Name.ToLowerInvariant(),
            Statements = statements,
            IsInTransaction = Transaction is not null && !beginsTransaction,
            Writes = Array.Exists(statements, one => Writes(one.Facts)),
            HasUnknownValues = true,
        };

        // A function of SQLite cannot write.
        bool Writes(SqlFacts facts) => protocol == CallProtocol.Sqlite ? facts.Changes || facts.Commits : facts.MayWrite;
    }

    /// <summary>Returns its first statement that changes rows; null if it has none, or if its database is in memory.</summary>
    public SqlStatement? FindDurableWrite() =>
        Dialect.IsInMemory(connection) ? null : Describe().Statements.FirstOrDefault(static one => one.Facts.Changes);

    private static string LiteralOf(object? value) => value switch
    {
        null or DBNull => "NULL",
        byte[] => "'(bytes)'",
        DateTime or DateTimeOffset => string.Create(CultureInfo.InvariantCulture, $"'{value:O}'"),
        IConvertible number and not (string or char) => number.ToString(CultureInfo.InvariantCulture),
        _ => TableLayout.Literal(Convert.ToString(value, CultureInfo.InvariantCulture)),
    };

    [GeneratedRegex(@"[@:$]\w+")]
    private static partial Regex Parameter();
}
