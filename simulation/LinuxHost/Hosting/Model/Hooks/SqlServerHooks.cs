using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Model.Hooks;

/// <summary>The hooks with which PostgreSQL stands in for SQL Server.</summary>
internal static class SqlServerHooks
{
    internal const string Provider = $"{Core}.SqlServer";
    private const string Core = "Microsoft.EntityFrameworkCore";

    private static readonly LibraryHook Uses = new(Provider, HookScope.Tests, "the code that uses SQL Server") { Since = new(8, 0) };
    private static readonly LibraryHook Options =
        Uses.In($"{Core}.SqlServerDbContextOptionsExtensions") with { IsStatic = true, Parameters = (1, int.MaxValue) };

    private static readonly LibraryHook Settings = Uses with { Loss = "some settings for SQL Server", Trigger = Provider };
    private static readonly LibraryHook Relational = Settings with { Assembly = $"{Core}.Relational" };

    /// <summary>The methods that select the provider. <c>AddSqlServer</c> and the generic overloads call them.</summary>
    public static readonly LibraryHook[] Configure =
    [
        Options.Rewritten("UseSqlServer"),
        Later(Options).Rewritten("UseAzureSql"),
        Later(Options).Rewritten("ConfigureSqlEngine"),
    ];

    public static readonly LibraryHook SetConnectionString = Relational.In($"{Core}.RelationalDatabaseFacadeExtensions")
        .Rewritten("SetConnectionString") with { IsStatic = true, Parameters = (2, 2) };

    /// <summary>What SimGraph.SqlServerStandIn reads.</summary>
    public static readonly LibraryHook[] OfStandIn =
    [
        Later(Relational).In($"{Core}.Infrastructure.RelationalOptionsExtension").Value("MigrationsAssemblyObject"),
        .. Later(Settings with { Assembly = Core }).In($"{Core}.Infrastructure.CoreOptionsExtension").Values("Seeder", "AsyncSeeder"),
        Annotation("ValueGenerationStrategy"), Annotation("IdentitySeed"), Annotation("IdentityIncrement"), Annotation("IsTemporal"),
        Annotation("HiLoSequenceName"), Annotation("HiLoSequenceSchema"),
        Annotation("SequenceName"), Annotation("SequenceNameSuffix"), Annotation("SequenceSchema"),
    ];

    private static LibraryHook Later(LibraryHook hook) => hook with { Since = new(9, 0) };

    private static LibraryHook Annotation(string name) => Settings.Text($"SqlServer:{name}") with { Trigger = null };
}
