using System.Data;
using System.Data.Common;
using System.Text.RegularExpressions;
using System.Transactions;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

// The settings do not show which database is the application's: they may name several, and the code may compose its own connection string.
// So each database gets the scripts just before the application first opens it, through the application's own connection object.
/// <summary>Runs the SQL files of a repository on the application's databases, as its README would ask a developer to.</summary>
internal sealed partial class SqlScripts(ApplicationSetup setup)
{
    private const RegexOptions Options = RegexOptions.Multiline | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;

    private readonly HashSet<string> _prepared = [];

    // These lines are for psql and for administrators. The simulated server has the database and the user already.
    [GeneratedRegex(@"^\s*(\\.*|((CREATE|DROP|ALTER) (DATABASE|USER|ROLE)|GRANT)\b[^;]*;|ALTER .* OWNER TO .*;)", Options)]
    private static partial Regex Administration();

    // pg_dump writes the rows of a table below such a statement, and ends them with the line "\.".
    [GeneratedRegex(@"^(COPY .* FROM stdin\b.*);\r?\n((?s).*?)^\\\.", Options)]
    private static partial Regex CopiedRows();

    [GeneratedRegex(@"\b(CREATE|ALTER)\s+(TYPE|DOMAIN|EXTENSION)\b", Options)]
    private static partial Regex TypeDefinition();

    /// <summary>Runs the scripts, unless this database has had them. The connection ends in the state in which it began.</summary>
    /// <param name="connection">A connection of the application.</param>
    /// <param name="isMigrated">Whether migrations have run, so that only the files with rows and functions are needed.</param>
    public void RunOnce(DbConnection connection, bool isMigrated)
    {
        if (setup.SqlScripts is [])
        {
            return;
        }

        // Other threads wait here until the tables exist.
        lock (_prepared)
        {
            if (_prepared.Add(DatabaseOf(connection)))
            {
                using var unenlisted = new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
                setup.PrepareDatabase(() => Array.ForEach(setup.SqlScripts, file => Run(file, connection, isMigrated)));
            }
        }
    }

    // SQLite calls every database "main". The DataSource of a server may be empty until the connection is open.
    private static string DatabaseOf(DbConnection connection) =>
        connection.GetType().Name.StartsWith("sqlite", StringComparison.OrdinalIgnoreCase)
            ? Path.GetFileName($"{connection.DataSource}")
            : connection.Database;

    private static void Execute(string sql, DbConnection connection)
    {
        bool wasClosed = connection.State == ConnectionState.Closed;
        try
        {
            if (wasClosed)
            {
                connection.Open();
            }

            int start = 0;
            foreach (Match copy in CopiedRows().Matches(sql))
            {
                ExecuteStatements(sql[start..copy.Index], connection);
                NpgsqlCalls.Copy(connection, copy.Groups[1].Value, copy.Groups[2].Value);
                start = copy.Index + copy.Length;
            }

            ExecuteStatements(sql[start..], connection);
        }
        finally
        {
            if (wasClosed)
            {
                connection.Close();
            }
        }
    }

    private static void ExecuteStatements(string sql, DbConnection connection)
    {
        using DbCommand command = connection.CreateCommand();
        command.CommandText = Administration().Replace(sql, string.Empty);
        if (!string.IsNullOrWhiteSpace(command.CommandText))
        {
            command.ExecuteNonQuery();
        }

        if (TypeDefinition().IsMatch(sql))
        {
            NpgsqlCalls.ReloadTypes(connection);
        }
    }

    private void Run(string file, DbConnection connection, bool isMigrated)
    {
        string name = Path.GetFileName(file), sql = File.ReadAllText(file);
        if (string.IsNullOrWhiteSpace(Administration().Replace(sql, string.Empty)))
        {
            setup.Replaced($"{name} is left out (it has no statement about tables or rows)");
            return;
        }

        if (isMigrated && sql.Contains("CREATE TABLE", StringComparison.OrdinalIgnoreCase))
        {
            setup.Replaced($"{name} is left out (the migrations create the tables)");
            return;
        }

        try
        {
            Execute(sql, connection);
            setup.Replaced($"the set-up of the database, by {name}");
        }
        catch (Exception failure) when (failure is DbException or NotSupportedException or InvalidOperationException)
        {
            // The file may be outdated, or be meant for another kind of server. The request that opens the database is not to blame.
            setup.Replaced($"{name} is left out on {DatabaseOf(connection)} ({failure.Message.Split('\n')[0]})");
        }
    }
}
