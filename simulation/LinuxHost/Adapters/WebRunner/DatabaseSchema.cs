using System.Data.Common;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Hosting.Contracts;

namespace SimGraph.WebRunner;

// Many applications expect `dotnet ef database update` to have run, and insert their initial rows right after Build(). So the migrations
// run while the first host is built. An application that may create its schema in another way gets the first turn instead.
/// <summary>Creates the application's tables: by the migrations of EF Core, then by SQL scripts, and the rest from the model.</summary>
internal sealed class DatabaseSchema(ApplicationSetup setup)
{
    private readonly SqlScripts _scripts = new(setup);
    private Type[]? _contexts;
    private bool _awaitsMigrations = setup.SqlScripts is not [] && ContextDatabase.IsLibraryPresent;

    /// <summary>The types of <c>DbContext</c> that the application has registered.</summary>
    public IEnumerable<Type> Contexts => _contexts ?? [];

    /// <summary>Call before the application opens a connection.</summary>
    public void OnOpening(DbConnection connection)
    {
        if (!_awaitsMigrations)
        {
            _scripts.RunOnce(connection, isMigrated: false);
        }
    }

    public void Register(IServiceCollection services)
    {
        if (_contexts is not null)
        {
            return;
        }

        _contexts =
            [.. services.Select(static one => one.ServiceType).Where(static type => ContextDatabase.IsContext(type.BaseType)).Distinct()];
        services.AddSingleton<IStartupFilter>(new ModelRows(_contexts, setup.Replaced));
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

    private void Create(IServiceProvider services)
    {
        using IServiceScope scope = services.CreateScope();
        ContextDatabase[] databases =
        [
            .. from context in Contexts
               let database = new ContextDatabase(scope.ServiceProvider.GetRequiredService(context))
               where database.IsRelational
               select database,
        ];
        void Report(string error) => setup.Replaced($"the migrations, which fail ({error})");
        ContextDatabase[] migrated = setup.CreatesOwnSchema ? [] : Array.FindAll(databases, database => database.TryMigrate(Report));
        Array.ForEach(migrated, database => _scripts.RunOnce(database.Connection, isMigrated: true));
        if (migrated.SelectMany(static database => database.AddMissingColumns()).ToArray() is [_, ..] columns)
        {
            setup.Replaced($"columns that the migrations lack, which are added from the model ({string.Join(", ", columns)})");
        }

        foreach (ContextDatabase database in databases.Except(migrated))
        {
            _scripts.RunOnce(database.Connection, isMigrated: false);
            if (database.EnsureCreated())
            {
                setup.Replaced("the schema, which is created from the model");
            }
            else if (database.CreateMissingTables() is [_, ..] tables)
            {
                setup.Replaced($"missing tables, which are created from the model ({string.Join(", ", tables)})");
            }
        }

        _awaitsMigrations = false;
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
