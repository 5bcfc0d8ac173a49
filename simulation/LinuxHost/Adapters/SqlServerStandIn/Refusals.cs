using System.Collections.Immutable;
using Npgsql;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn;

// An application may swallow such an exception, and Dapper passes no interceptor of EF Core. So each is examined when it is thrown.
/// <summary>Recognizes the exceptions that SQL Server might not have caused.</summary>
internal sealed class Refusals(StandInReports reports)
{
    private ImmutableArray<string> _historyTables = [];

    /// <summary>Npgsql learns from a failing query that no migration has been applied.</summary>
    public void AddHistoryTable(string name)
    {
        if (!_historyTables.Contains(name))
        {
            ImmutableInterlocked.Update(ref _historyTables, known => known.Add(name));
        }
    }

    public void OnThrown(Exception thrown)
    {
        if (thrown is PostgresException { SqlState: PostgresErrorCodes.UndefinedTable } && Mentions(thrown, _historyTables))
        {
            return;
        }

        // EF Core learns from a failing login that a database does not exist.
        if (thrown is NpgsqlException { SqlState: not PostgresErrorCodes.InvalidCatalogName })
        {
            reports.Failed();
        }

        if (Describe(thrown) is { } error)
        {
            reports.Refused(error);
        }
    }

    // Class 42 has the errors of syntax and of unknown names. SQL Server continues a transaction after most failed statements.
    private static bool IsOfDialect(string state) => state is (['4', '2', ..] and not PostgresErrorCodes.DuplicateTable)
        or PostgresErrorCodes.FeatureNotSupported or PostgresErrorCodes.InvalidSchemaName or PostgresErrorCodes.InFailedSqlTransaction;

    private static bool Mentions(Exception thrown, IEnumerable<string> texts) =>
        texts.Any(text => thrown.Message.Contains(text, StringComparison.Ordinal));

    private static string? Describe(Exception thrown) => thrown switch
    {
        // SQL Server refuses a value for an identity column too.
        PostgresException { SqlState: "428C9" } => null,
        PostgresException { File: "extension.c" } error => $"{error.MessageText}; install the contrib package of PostgreSQL",
        PostgresException error when IsOfDialect(error.SqlState) => error.MessageText,
        NpgsqlOperationInProgressException => "a connection has several active result sets",
        InvalidCastException when Mentions(thrown, [".SqlClient.", "NpgsqlParameter"]) => "the code uses a class of SqlClient",
        InvalidOperationException when Mentions(thrown, ["could not be translated", "Query root of type", "switched to client-evaluation"])
            => "Npgsql cannot translate a query",
        _ => null,
    };
}
