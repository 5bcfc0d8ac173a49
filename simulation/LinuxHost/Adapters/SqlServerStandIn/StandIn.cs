using System.Data.Common;
using System.Runtime.CompilerServices;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Npgsql;
using Npgsql.EntityFrameworkCore.PostgreSQL.Infrastructure;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn;

// The real UseSqlServer still runs, with the application's callback, but on a draft of the options. When it returns, the settings of the
// draft are given to UseNpgsql on the real options. So no overload needs code of its own, and this assembly needs no reference to the
// provider for SQL Server.
//
// EF Core's provider is rewritten when it is loaded, which covers every caller and leaves the build alone. SQLite was rejected as the
// stand-in, because its lock of the whole database hides races inside transactions.
/// <summary>Configures Npgsql wherever an application configures SQL Server. Each simulated process has one instance.</summary>
internal sealed class StandIn(StandInReports reports)
{
    public const string Provider = "Microsoft.EntityFrameworkCore.SqlServer";

    // Contexts that share a connection can share its transaction.
    private readonly ConditionalWeakTable<DbConnection, NpgsqlConnection> _connections = [];
    private readonly Refusals _refusals = new(reports);
    private bool _isPrepared;

    public static object Begin(object builder)
    {
        Draft draft = builder as Draft ?? new Draft((DbContextOptionsBuilder)builder);
        draft.Depth++;
        return draft;
    }

    public static string? ConnectionStringFor(object database, string? given) =>
        ((DatabaseFacade)database).ProviderName == Provider ? ConnectionStrings.Translate(given) : given;

    private static void Copy(RelationalOptionsExtension wanted, NpgsqlDbContextOptionsBuilder postgres)
    {
        postgres.CommandTimeout(wanted.CommandTimeout).UseRelationalNulls(wanted.UseRelationalNulls);
        postgres.MigrationsHistoryTable(HistoryTableOf(wanted), wanted.MigrationsHistoryTableSchema);

        // Since version 9, the assembly can also be given as an object.
        object? assembly = typeof(RelationalOptionsExtension).GetProperty("MigrationsAssemblyObject")?.GetValue(wanted);
        postgres.MigrationsAssembly(assembly?.ToString() ?? wanted.MigrationsAssembly);
        if (wanted.QuerySplittingBehavior is { } splitting)
        {
            postgres.UseQuerySplittingBehavior(splitting);
        }

        if (wanted.MaxBatchSize is { } size)
        {
            postgres.MaxBatchSize(size);
        }

        if (wanted.ExecutionStrategyFactory is { } create)
        {
            postgres.ExecutionStrategy(dependencies => RetryingStrategy.InPlaceOf(create(dependencies), dependencies));
        }
    }

    private static string HistoryTableOf(RelationalOptionsExtension wanted) =>
        wanted.MigrationsHistoryTableName ?? "__EFMigrationsHistory";

    public object End(object builder)
    {
        var draft = (Draft)builder;
        if (--draft.Depth > 0)
        {
            return draft;
        }

        Prepare();

        // Azure SQL retries by default.
        var given = RelationalOptionsExtension.Extract(draft.Options);
        var wanted = (RelationalOptionsExtension)((IDbContextOptionsExtension)given).ApplyDefaults(draft.Options);
        if (wanted.Connection is { } connection)
        {
            draft.Real.UseNpgsql(InPlaceOf(connection), wanted.IsConnectionOwned, postgres => Copy(wanted, postgres));
        }
        else
        {
            draft.Real.UseNpgsql(ConnectionStrings.Translate(wanted.ConnectionString), postgres => Copy(wanted, postgres));
        }

        foreach (IDbContextOptionsExtension plugIn in draft.Options.Extensions
            .Where(one => one != given && one is not CoreOptionsExtension))
        {
            reports.Omitted($"the plug-in {plugIn.GetType().Assembly.GetName().Name}", []);
        }

        _refusals.AddHistoryTable(HistoryTableOf(wanted));
        ((IDbContextOptionsBuilderInfrastructure)draft.Real).AddOrUpdateExtension(new StandInServices(draft.Options, reports));
        return draft.Real;
    }

    private void Prepare()
    {
        if (!_isPrepared)
        {
            // SQL Server stores a DateTime of any kind, and DateTime.MinValue as an ordinary date.
            AppContext.SetSwitch("Npgsql.EnableLegacyTimestampBehavior", isEnabled: true);
            AppContext.SetSwitch("Npgsql.DisableDateTimeInfinityConversions", isEnabled: true);
            AppDomain.CurrentDomain.FirstChanceException += (_, raised) => _refusals.OnThrown(raised.Exception);
            _isPrepared = true;
        }
    }

    private NpgsqlConnection InPlaceOf(DbConnection connection) => connection as NpgsqlConnection
        ?? _connections.GetValue(connection, static given => new NpgsqlConnection(ConnectionStrings.Translate(given.ConnectionString)));

    /// <summary>Continues with the settings of an earlier call for the same options.</summary>
    private sealed class Draft(DbContextOptionsBuilder real)
        : DbContextOptionsBuilder(real.Options.FindExtension<StandInServices>()?.Wanted ?? new DbContextOptions<DbContext>())
    {
        public DbContextOptionsBuilder Real { get; } = real;

        /// <summary>The number of running overloads, which call each other.</summary>
        public int Depth { get; set; }
    }
}
