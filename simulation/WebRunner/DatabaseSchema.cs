using System.Data.Common;
using System.Reflection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace SimGraph.WebRunner;

// Many applications expect `dotnet ef database update` to have run, and insert their initial rows right after Build(). So the migrations
// run while the first host is built. An application that may create its schema in another way gets the first turn instead.
/// <summary>Creates the tables of each context of EF Core. The application brings its own version of that library.</summary>
internal sealed class DatabaseSchema(ApplicationSetup setup)
{
    private const string Library = "Microsoft.EntityFrameworkCore";

    private Type[]? _contexts;

    public void Register(IServiceCollection services)
    {
        if (_contexts is not null)
        {
            return;
        }

        _contexts = [.. services.Select(static one => one.ServiceType).Where(static type => IsContext(type.BaseType)).Distinct()];
        if (setup.CreatesOwnSchema)
        {
            services.Insert(0, ServiceDescriptor.Singleton<IHostedService>(provider => new FirstService(() => Create(provider))));
            return;
        }

        services.Decorate<IHostLifetime>((lifetime, provider) =>
        {
            Create(provider);
            return lifetime;
        });
    }

    private static bool IsContext(Type? type) => type is not null && (type.FullName == $"{Library}.DbContext" || IsContext(type.BaseType));

    private static object? Call(object database, string name) =>
        Type.GetType($"{Library}.RelationalDatabaseFacadeExtensions, {Library}.Relational")?.GetMethod(name, [database.GetType()])
            ?.Invoke(null, BindingFlags.DoNotWrapExceptions, null, [database], null);

    private static bool TryMigrate(object database)
    {
        if (!((IEnumerable<string>)Call(database, "GetMigrations")!).Any())
        {
            return false;
        }

        try
        {
            Call(database, "Migrate");
            return true;
        }
        catch (InvalidOperationException) when (Call(database, "HasPendingModelChanges") is true)
        {
            // The migrations are older than the model.
            return false;
        }
    }

    private static bool TryCreateTables(object database)
    {
        Type creator = Type.GetType($"{Library}.Storage.IRelationalDatabaseCreator, {Library}.Relational")!;
        var services = (IServiceProvider)database.GetType().GetInterface("IInfrastructure`1")!.GetProperty("Instance")!.GetValue(database)!;
        try
        {
            creator.GetMethod("CreateTables")!.Invoke(services.GetService(creator), BindingFlags.DoNotWrapExceptions, null, [], null);
            return true;
        }
        catch (DbException)
        {
            // They exist.
            return false;
        }
    }

    private void Create(IServiceProvider services)
    {
        using IServiceScope scope = services.CreateScope();
        object[] databases =
        [
            .. from context in _contexts
               let database = context.GetProperty("Database")!.GetValue(scope.ServiceProvider.GetRequiredService(context))
               where Call(database, "IsRelational") is true
               select database,
        ];
        object[] unmigrated = Array.FindAll(databases, database => setup.CreatesOwnSchema || !TryMigrate(database));
        SqlScripts.Run(setup, services.GetRequiredService<IConfiguration>(), hasTables: unmigrated.Length < databases.Length);

        foreach (object database in unmigrated)
        {
            // EnsureCreated does nothing to a database that has any table, even one of another context.
            object? isNew =
                database.GetType().GetMethod("EnsureCreated")!.Invoke(database, BindingFlags.DoNotWrapExceptions, null, [], null);
            if (isNew is true || (databases.Length > 1 && TryCreateTables(database)))
            {
                setup.Replaced("the schema, which is created from the model");
            }
        }
    }

    private sealed class FirstService(Action start) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            start();
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
