using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.Extensions.DependencyInjection;

namespace SimGraph.Regression.Files;

// The package depends on no provider, so it calls the one that the test project references by reflection. The migrations contain the SQL of
// another provider. They are therefore looked for in an assembly that has none, and the tables come from the model.
/// <summary>Moves the registered contexts of an application to SQLite. See <see cref="ApplicationOptions.UseSqlite"/>.</summary>
internal sealed class SqliteSubstitute(Isolation isolation)
{
    private const string Provider = "Microsoft.EntityFrameworkCore.Sqlite";

    public void Register(IServiceCollection services)
    {
        static bool IsOptions(ServiceDescriptor one) => one.ServiceType.BaseType == typeof(DbContextOptions) && !one.IsKeyedService;
        foreach (ServiceDescriptor given in services.Where(IsOptions).ToArray())
        {
            object Create(IServiceProvider provider) =>
                Move((DbContextOptions)(given.ImplementationInstance ?? given.ImplementationFactory!(provider)));
            services[services.IndexOf(given)] = new(given.ServiceType, Create, given.Lifetime);
        }
    }

    private DbContextOptions Move(DbContextOptions given)
    {
        if (given.Extensions.OfType<RelationalOptionsExtension>().FirstOrDefault() is not { } server)
        {
            return given;
        }

        Type extensions = Type.GetType($"Microsoft.EntityFrameworkCore.SqliteDbContextOptionsBuilderExtensions, {Provider}")
            ?? throw isolation.Refuse($"UseSqlite needs the package {Provider}, in the application's version of EF Core.");
        var builder = new DbContextOptionsBuilder(given.Extensions.Where(one => one != server)
            .Aggregate((DbContextOptions)Activator.CreateInstance(given.GetType())!, static (options, one) => options.WithExtension(one)));
        string? file = isolation.Databases.SubstituteFor(server.ConnectionString) ?? isolation.Databases.SubstituteFor("Database=default");
        extensions.GetMethods()
            .Single(static method => !method.IsGenericMethod && method.GetParameters() is [_, { Name: "connectionString" }, _])
            .Invoke(null, [builder, file, null]);
        DbContextOptions moved = builder.ReplaceService<IModelCustomizer, Customizer>().Options;
        isolation.Replaced.Enqueue("the database server, by SQLite, whose transactions never overlap");
        return moved.WithExtension(RelationalOptionsExtension.Extract(moved).WithMigrationsAssembly(Provider));
    }

    private sealed class Customizer(ModelCustomizerDependencies dependencies) : RelationalModelCustomizer(dependencies)
    {
        public override void Customize(ModelBuilder modelBuilder, DbContext context)
        {
            base.Customize(modelBuilder, context);
            foreach (IMutableProperty property in modelBuilder.Model.GetEntityTypes().SelectMany(type => type.GetDeclaredProperties()))
            {
                Translate(property, Nullable.GetUnderlyingType(property.ClrType) ?? property.ClrType);
            }
        }

        private static void Translate(IMutableProperty property, Type type)
        {
            property.SetColumnType(null);
            if (type == typeof(string))
            {
                property.SetCollation("NOCASE");
            }
            else if (type == typeof(decimal) && property.GetValueConverter() is null)
            {
                // The provider stores a decimal as text, which it cannot sum or sort.
                property.SetProviderClrType(typeof(double));
            }
            else if (property is { IsConcurrencyToken: true, ValueGenerated: ValueGenerated.OnAddOrUpdate })
            {
                // SQLite has no row version. Comparing all columns notices each update that changes a value.
                property.SetDefaultValueSql(type == typeof(byte[]) ? "x'00'" : "0");
                property.DeclaringType.GetProperties().Where(static one => !one.IsKey()).ToList()
                    .ForEach(static one => one.IsConcurrencyToken = true);
            }
            else if (property.GetDefaultValueSql() is not null && type.Name is nameof(Guid) or nameof(DateTime) or nameof(DateTimeOffset))
            {
                property.SetDefaultValueSql(type == typeof(Guid) ? null : "CURRENT_TIMESTAMP");
            }
        }
    }
}
