using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.Regression;

/// <summary>How <see cref="HttpTrials"/> starts the application.</summary>
public sealed class ApplicationOptions
{
    internal const string ServerVariable = "SIMGRAPH_DATABASE_SERVER";

    /// <summary>
    /// The connection string of a PostgreSQL, MySQL or MariaDB server, on which the test creates and drops a scratch database. A database
    /// that it names is ignored. The default is the environment variable <c>SIMGRAPH_DATABASE_SERVER</c>. SQLite needs no server.
    /// </summary>
    public string? DatabaseServer { get; init; } = Environment.GetEnvironmentVariable(ServerVariable);

    /// <summary>
    /// Whether SQLite replaces the database server, such as SQL Server, in each context of <c>AddDbContext</c>. The test project needs
    /// the package <c>Microsoft.EntityFrameworkCore.Sqlite</c>. SQLite hides a defect that needs two open transactions.
    /// </summary>
    public bool UseSqlite { get; init; }

    /// <summary>Overrides the configuration, with keys such as <c>ConnectionStrings:Redis</c>. Null removes a value.</summary>
    public IDictionary<string, string?> Settings { get; } = new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);

    /// <summary>SQL files that prepare the new database, in their order. They are found like the <c>.http</c> file.</summary>
    public IReadOnlyList<string> SqlScripts { get; init; } = [];

    /// <summary>The environment of <c>http-client.env.json</c>; null for one that is meant for development.</summary>
    public string? HttpEnvironment { get; init; }

    /// <summary>Replaces services of the application, for example the client of a payment provider with a stub.</summary>
    public Action<IServiceCollection>? ConfigureServices { get; init; }
}
