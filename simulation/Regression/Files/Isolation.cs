using System.Collections.Concurrent;
using System.Data;
using System.Data.Common;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Regression.Calls;
using SimGraph.Regression.Databases;
using SimGraph.Rules.Calls;

namespace SimGraph.Regression.Files;

// The application starts with its developer's settings, and may migrate or delete their database before its first request. Three steps
// prevent that. IsolatedSettings replaces the connection strings of the configuration, for every library. A new DbContext with another
// connection string, such as one in the code, is redirected. And a DbContext that gets yet another one later cannot open it.
// The execution context tells the application's code from that of parallel tests, also before it has any services.
/// <summary>Keeps one application away from its real databases and files, and from HTTP servers.</summary>
internal sealed class Isolation : IStartupFilter, IDisposable
{
    private const string HttpCall = "System.Net.Http.Request", InMemory = "Microsoft.EntityFrameworkCore.InMemory";

    private static readonly AsyncLocal<Isolation?> Ambient = new();

    private volatile bool _hasEnded;

    // The subscriptions never end, because a task of the application may outlive its test.
    static Isolation()
    {
        DiagnosticEvents.Subscribe(DbLoggerCategory.Name, static name => name == CoreEventId.ContextInitialized.Name || IsUse(name), OnEf);
        DiagnosticEvents.Subscribe("HttpHandlerDiagnosticListener", static name => name == HttpCall, OnHttp);
    }

    public Isolation(ApplicationOptions options) => (Options, Databases) = (options, new(options, Refuse));

    public ApplicationOptions Options { get; }

    public ScratchDatabases Databases { get; }

    public ScratchFiles Files { get; } = new();

    /// <summary>The first reason why the application cannot run safely, if any.</summary>
    public string? Refusal { get; private set; }

    /// <summary>Phrases for what differs from a deployment, with repetitions.</summary>
    public ConcurrentQueue<string> Replaced { get; } = new();

    /// <summary>Isolates the caller, and all tasks and threads that it starts.</summary>
    public void Enter() => Ambient.Value = this;

    public Exception Refuse(string reason) => new InconclusiveException(Refusal ??= reason);

    // A request need not have the execution context of its sender.
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => application => next(application.Use(
        async (context, handle) =>
        {
            Enter();
            await handle(context);
        }));

    public void Dispose()
    {
        _hasEnded = true;
        Files.Dispose();
        Databases.Dispose();
    }

    private static bool IsUse(string name) =>
        name == RelationalEventId.ConnectionOpening.Name || name == RelationalEventId.CommandExecuting.Name;

    private static void OnHttp(string name, object? data)
    {
        if (name == HttpCall && Ambient.Value is { } isolation)
        {
            string? host = (data?.GetType().GetProperty("Request")?.GetValue(data) as HttpRequestMessage)?.RequestUri?.Host;
            isolation.Replaced.Enqueue($"HTTP calls to {host}, which fail");
            throw new HttpRequestException($"A test does not call {host}. Add a stub with ApplicationOptions.ConfigureServices.");
        }
    }

    private static void OnEf(string name, object? data)
    {
        if (data is ContextInitializedEventData created && created.Context.Database.ProviderName != InMemory)
        {
            (Ambient.Value ?? OwnerOf(created.ContextOptions))?.Redirect(created.Context);
        }
        else if (IsUse(name) && data is DbContextEventData { Context: { } used })
        {
            Ambient.Value?.RequireScratch(used);
            Ambient.Value?.RequireOwnTables((data as CommandEventData)?.Command);
        }
    }

    // Some schedulers run their jobs without an execution context.
    private static Isolation? OwnerOf(DbContextOptions options)
    {
        try
        {
            return options.FindExtension<CoreOptionsExtension>()?.ApplicationServiceProvider?.GetService<Isolation>();
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }

    private void Redirect(DbContext context)
    {
        DbConnection? connection = context.Database.IsRelational() ? context.Database.GetDbConnection() : null;
        if (connection?.GetType().Name is not ("SqliteConnection" or "NpgsqlConnection" or "MySqlConnection"))
        {
            throw Refuse($"There is no scratch database for {context.Database.ProviderName}, only for SQLite, PostgreSQL and MySQL. "
                + "ApplicationOptions.UseSqlite replaces a provider that AddDbContext selects.");
        }

        if (!Databases.Contains(connection.ConnectionString) && connection.State == ConnectionState.Closed)
        {
            context.Database.SetConnectionString(Databases.SubstituteFor(connection.ConnectionString));
        }

        RequireScratch(context);
        Databases.Create(context.Database.GetDbConnection());
    }

    // On MySQL and SQLite, a statement can leave the database of its connection.
    private void RequireOwnTables(DbCommand? command)
    {
        bool qualifiesDatabases = command?.Connection is { } connection && Dialect.Of(connection) is MySqlDialect;
        foreach (SqlStatement statement in SqlStatement.AllIn(command?.CommandText ?? string.Empty))
        {
            bool mayChange = statement.Facts is { Changes: true } or { Verb: "CREATE" or "ALTER" or "DROP" or "RENAME" };
            IEnumerable<string> qualifiers =
                from token in qualifiesDatabases && mayChange ? SqlToken.Split(SqlToken.WithStandardQuotes(statement.Text)) : []
                where token.IsName && token.Parts().Length > 1
                select token.Parts()[0];
            if (WriteReach.SelectsOtherDatabase(statement) || qualifiers.Any(name => Databases.IsOther(command!.Connection!, name)))
            {
                throw Refuse($"'{statement.Facts.Outline}' names another database than the scratch database, and so is not sent.");
            }
        }
    }

    private void RequireScratch(DbContext context)
    {
        if (_hasEnded || !Databases.Contains(context.Database.GetDbConnection().ConnectionString))
        {
            throw Refuse($"{context.GetType().Name} has a connection that cannot be redirected to a scratch database. "
                + "Let the application read its connection string from the configuration.");
        }
    }
}
