using SimGraph.Rules.Hooks;

namespace SimGraph.Rules.Hooks;

/// <summary>The hooks into EF Core, its InMemory provider, and the clients of databases.</summary>
internal static class DataHooks
{
    private const string Core = "Microsoft.EntityFrameworkCore";
    private const string InMemory = $"{Core}.InMemory";
    private const string Storage = $"{InMemory}.Storage.Internal";
    private const string Sqlite = "Microsoft.Data.Sqlite";

    private static readonly LibraryHook Calls = new(InMemory, HookScope.Tests, "the calls of the InMemory provider, under --faults");
    private static readonly LibraryHook Rows = new(InMemory, HookScope.Tests, "the rows of the InMemory provider, under --faults");
    private static readonly LibraryHook Model = Calls with { Assembly = Core, Trigger = InMemory };
    private static readonly LibraryHook Entity = Model.In($"{Core}.Metadata.IEntityType");
    private static readonly LibraryHook Property = Model.In($"{Core}.Metadata.IProperty");
    private static readonly LibraryHook ForeignKey = Model.In($"{Core}.Metadata.IForeignKey");
    private static readonly LibraryHook Index = Model.In($"{Core}.Metadata.IIndex");
    private static readonly LibraryHook Entry = Model.In($"{Core}.Update.IUpdateEntry");
    private static readonly LibraryHook Store = Calls.In($"{Storage}.InMemoryStore") with { Parameters = (1, int.MaxValue) };
    private static readonly LibraryHook Transactions = Calls.In($"{Storage}.InMemoryTransactionManager");

    public static readonly LibraryHook Context =
        new LibraryHook(Core, HookScope.Runs, "the use of one DbContext by several threads").In($"{Core}.DbContext");

    public static readonly LibraryHook SetContext = Context.In($"{Core}.Internal.InternalDbSet`1").Value() with { FieldType = "DbContext" };

    public static readonly LibraryHook ContextId =
        Context.Called("get_ContextId") with { Scope = HookScope.Tests, Loss = "whether requests share a DbContext, under --faults" };

    public static readonly LibraryHook Save = ContextId.Rewritten("SaveChanges") with { Parameters = (0, int.MaxValue) };
    public static readonly LibraryHook SaveAsync = Save.Rewritten("SaveChangesAsync");

    public static readonly LibraryHook Interceptor =
        new LibraryHook(Core, HookScope.Tests, "whether a call comes from an interceptor, under --faults") { Since = new(3, 0) }
            .In($"{Core}.Diagnostics.IInterceptor");

    public static readonly LibraryHook[] StoreCalls = [Store.Rewritten("GetTables"), Store.Rewritten("ExecuteTransaction")];
    public static readonly LibraryHook Tables = Rows.In(Store.Type).Value("_tables");
    public static readonly LibraryHook TableRows = Rows.In($"{Storage}.InMemoryTable`1").Value("_rows");

    public static readonly LibraryHook[] Begins =
        [Transactions.Rewritten("BeginTransaction"), Transactions.Rewritten("BeginTransactionAsync")];

    public static readonly LibraryHook UpdateException = Model.In($"{Core}.DbUpdateException");
    public static readonly LibraryHook EntryType = Entry.Called("get_EntityType");
    public static readonly LibraryHook EntryState = Entry.Called("get_EntityState");
    public static readonly LibraryHook IsModified = Entry.CalledWithArguments("IsModified");

    /// <summary>What <c>MemoryEntity</c> asks the model.</summary>
    public static readonly LibraryHook[] OfModel =
    [
        Entity.Called("get_Name"), Entity.Called("ShortName"), Entity.Called("GetFlattenedProperties", "GetProperties"),
        Entity.Called("FindPrimaryKey"), Entity.Called("GetKeys"), Entity.Called("GetIndexes"), Entity.Called("GetForeignKeys"),
        Entity.Called("GetReferencingForeignKeys"), Entity.Called("FindOwnership"),
        Property.Called("get_Name"), Property.Called("get_ClrType"), Property.Called("get_ValueGenerated"),
        Property.Called("get_IsConcurrencyToken"), Property.Called("GetContainingForeignKeys"),
        ForeignKey.Called("get_PrincipalEntityType"), ForeignKey.Called("get_IsUnique"), ForeignKey.Called("get_Properties"),
        Index.Called("get_IsUnique"), Index.Called("get_Properties"), Model.In($"{Core}.Metadata.IKey").Called("get_Properties"),
    ];

    /// <summary>Every class that derives from <c>DbConnection</c> is rewritten. These are the ones whose servers SimGraph knows.</summary>
    public static readonly LibraryHook[] Opens =
    [
        OpenOf("Npgsql", "Npgsql.NpgsqlConnection", "Open"),
        OpenOf("Npgsql", "Npgsql.NpgsqlConnection", "OpenAsync"),
        OpenOf("MySqlConnector", "MySqlConnector.MySqlConnection", "Open"),
        OpenOf("MySqlConnector", "MySqlConnector.MySqlConnection", "OpenAsync"),
        OpenOf(Sqlite, $"{Sqlite}.SqliteConnection", "Open"),
    ];

    public static readonly LibraryHook SqlitePools =
        new LibraryHook(Sqlite, HookScope.Runs, "whether a timer of SQLite's pools is leaked") { Since = new(6, 0) }
            .In($"{Sqlite}.SqliteConnectionFactory");

    private static LibraryHook OpenOf(string assembly, string type, string method) =>
        new LibraryHook(assembly, HookScope.Tests, "whether requests leak connections, under --faults") { BaseType = "DbConnection" }
            .In(type).Rewritten(method);
}
