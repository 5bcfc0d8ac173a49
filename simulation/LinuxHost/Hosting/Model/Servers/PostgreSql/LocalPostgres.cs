using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Rules.Rows;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>A PostgreSQL server that trusts each client, and has the users and the databases that clients name.</summary>
internal sealed partial class LocalPostgres : ILocalServer
{
    private const string Superuser = "postgres";

    // Renaming a database of the cached data folder is much cheaper than creating one in each run.
    private const string Spare = "simgraph_spare";

    public int Port => 5432;

    public IReadOnlyList<string> Libraries => ["Npgsql"];

    public IReadOnlyDictionary<string, string> Variables => new SortedDictionary<string, string>(StringComparer.Ordinal)
    {
        [PostgreSqlSettings.Authentication] = "trust",
        [PostgreSqlSettings.Database] = Spare,
    };

    [GeneratedRegex(
        """
        (?:^|[\0;]) [ \t]* (?:(?<create>create)|drop) \s+ database \s+ (?:if \s+ exists \s+)?
        (?: "(?<quoted>(?:[^"]|"")+)" | (?<plain>[\w$]+) )
        """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex DatabaseChange { get; }

    /// <summary>Each need is a query that returns the statement that creates something, unless that exists.</summary>
    public string[] NeedsOf(byte[] sent) => new PostgresConversation().SessionIn(sent) is var (user, _) ? [RoleQuery(Quote(user))] : [];

    public (string Name, string Need)? DatabaseOf(byte[] sent)
    {
        string? name = new PostgresConversation().SessionIn(sent)?.Database;
        return name is null or "postgres" or "template1" ? null : (name, DatabaseQuery(Quote(name)));
    }

    public IEnumerable<(string Name, bool IsCreated)> DatabaseChangesIn(byte[] sent)
    {
        // A simple query begins after its length, and a prepared one after a zero.
        string text = Encoding.UTF8.GetString(sent is [(byte)'Q', _, _, _, _, .. var query] ? query : sent);
        return text.Contains("database", StringComparison.OrdinalIgnoreCase)
            ? DatabaseChange.Matches(text).Select(static change => (NameIn(change), change.Groups["create"].Success)) : [];
    }

    public void Create(IDatabaseServer server, IReadOnlyList<string> needs)
    {
        var session = PostgresSession.Open(server, Superuser, new PostgresPassword(Superuser, string.Empty), usesTls: false);
        try
        {
            foreach (string query in needs)
            {
                if (session.Query(query) is [[{ } statement]])
                {
                    session.Query(statement);
                }
            }
        }
        finally
        {
            session.Close();
        }
    }

    private static string NameIn(Match change) => change.Groups["quoted"] is { Success: true } quoted
        ? quoted.Value.Replace("\"\"", "\"", StringComparison.Ordinal) : change.Groups["plain"].Value.ToLowerInvariant();

    private static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    private static string RoleQuery(string name) =>
        $"select format('create role %I superuser login', {name}) where not exists (select from pg_roles where rolname = {name})";

    private static string DatabaseQuery(string name) => $"""
        select format(
            case when exists (select from pg_database where datname = '{Spare}')
            then 'alter database {Spare} rename to %I' else 'create database %I' end, {name})
        where not exists (select from pg_database where datname = {name})
        """;
}
