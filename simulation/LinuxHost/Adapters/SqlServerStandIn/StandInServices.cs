using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata.Conventions.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Query;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Contracts;
using SimGraph.SqlServerStandIn.Schema;

namespace SimGraph.SqlServerStandIn;

// The services of Npgsql are wrapped and not subclassed, because their constructors change with each version.
/// <summary>Changes the services of a context, after Npgsql has registered its own.</summary>
internal sealed class StandInServices(DbContextOptions wanted, StandInReports reports) : IDbContextOptionsExtension
{
    /// <summary>What the application has configured for SQL Server.</summary>
    public DbContextOptions Wanted => wanted;

    public DbContextOptionsExtensionInfo Info => field ??= new Description(this);

    public void ApplyServices(IServiceCollection services)
    {
        reports.Replaced("SQL Server, by PostgreSQL");
        services.AddSingleton<IConventionSetPlugin>(new ModelTranslation(reports));
        services.AddSingleton<IRelationalTypeMappingSourcePlugin>(new RowVersionMapping());
        services.AddSingleton<IInterceptor>(new SessionInterceptor(reports));
        services.AddScoped<IMigrator>(provider => new ModelMigrator(provider.GetRequiredService<ICurrentDbContext>().Context, reports));
        Wrap<IMigrationsSqlGenerator>(services, static postgres => new SchemaGenerator(postgres));
        Wrap<IDatabaseProvider>(services, static provider => provider.Name.StartsWith("Npgsql", StringComparison.Ordinal)
            ? new RenamedProvider(provider) : provider);

        // This makes EF Core buffer each result, so a query can run while another is read, as with MultipleActiveResultSets.
        Wrap<QueryCompilationContextDependencies>(services, static query => query with { IsRetryingExecutionStrategy = true });
    }

    public void Validate(IDbContextOptions options)
    {
    }

    private static void Wrap<T>(IServiceCollection services, Func<T, T> wrap)
        where T : class
    {
        ServiceDescriptor inner = services.Last(static one => one.ServiceType == typeof(T));
        services[services.IndexOf(inner)] = new ServiceDescriptor(
            typeof(T), provider => wrap((T)ActivatorUtilities.CreateInstance(provider, inner.ImplementationType!)), inner.Lifetime);
    }

    /// <summary>Keeps <c>IsSqlServer()</c> true, so that the application takes the paths that it takes in production.</summary>
    private sealed class RenamedProvider(IDatabaseProvider postgres) : IDatabaseProvider
    {
        public string Name => StandIn.Provider;

        public bool IsConfigured(IDbContextOptions options) => postgres.IsConfigured(options);
    }

    private sealed class Description(StandInServices extension) : DbContextOptionsExtensionInfo(extension)
    {
        public override bool IsDatabaseProvider => false;

        public override string LogFragment => string.Empty;

        public override int GetServiceProviderHashCode() => 0;

        public override bool ShouldUseSameServiceProvider(DbContextOptionsExtensionInfo other) => other is Description;

        public override void PopulateDebugInfo(IDictionary<string, string> debugInfo) => debugInfo[nameof(StandIn)] = "1";
    }
}
