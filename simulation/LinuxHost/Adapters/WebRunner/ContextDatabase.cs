using System.Data.Common;
using System.Reflection;

namespace SimGraph.WebRunner;

/// <summary>The database of one <c>DbContext</c>. The application brings its own version of EF Core, so this uses reflection.</summary>
internal sealed class ContextDatabase(object context)
{
    private const string Library = "Microsoft.EntityFrameworkCore";

    private readonly object _facade = Property(context, "Database")!;

    public bool IsRelational => CallExtension("IsRelational") is true;

    public DbConnection Connection => (DbConnection)CallExtension("GetDbConnection")!;

    public static bool IsLibraryPresent => File.Exists(Path.Join(AppContext.BaseDirectory, $"{Library}.dll"));

    public static bool IsContext(Type? type) => type is not null && (type.FullName == $"{Library}.DbContext" || IsContext(type.BaseType));

    /// <summary>Returns false if the context has no usable migrations.</summary>
    /// <param name="onFailure">Receives the error of migrations that have failed without leaving a table.</param>
    public bool TryMigrate(Action<string> onFailure)
    {
        if (!((IEnumerable<string>)CallExtension("GetMigrations")!).Any())
        {
            return false;
        }

        try
        {
            CallExtension("Migrate");
            return true;
        }
        catch (InvalidOperationException) when (CallExtension("HasPendingModelChanges") is true)
        {
            // The migrations are older than the model.
            return false;
        }
        catch (DbException error) when (!((IEnumerable<string>)CallExtension("GetAppliedMigrations")!).Any())
        {
            // The first migration expects the tables of an older database. After a later one, the tables would have outdated columns.
            onFailure(error.Message.Split('\n')[0]);
            return false;
        }
    }

    /// <summary>Creates all tables. Returns false, and does nothing, if the database has any table, even one of another library.</summary>
    public bool EnsureCreated() => Invoke(_facade.GetType().GetMethod("EnsureCreated")!, _facade) is true;

    /// <summary>
    /// Creates the tables of the model that do not exist, and returns their names. An existing table stays as it is: if it got a unique
    /// index that only the model has, that index would hide duplicates which the real database allows.
    /// </summary>
    public string[] CreateMissingTables()
    {
        (object model, IEnumerable<object> operations) = ReadModel();
        string[] missing = [.. operations.Select(TableOf).OfType<string>().Distinct().Where(table => !Exists(table))];
        if (missing is [])
        {
            return [];
        }

        // The other operations create schemas, sequences and types. Each fails if its object exists.
        Array.ForEach(SqlOf(operations.Where(one => TableOf(one) is null), model), sql => TryExecute(sql));
        Array.ForEach(SqlOf(operations.Where(one => missing.Contains(TableOf(one))), model), sql => Execute(sql));
        WhileOpen(() =>
        {
            NpgsqlCalls.ReloadTypes(Connection);
            return null;
        });
        return missing;
    }

    /// <summary>
    /// Adds the columns of the model that the migrated tables lack, and returns their names. A team may have added them by hand. Without
    /// them, the application may fail to insert its initial rows, and then runs in a state that it never has in production.
    /// </summary>
    public string[] AddMissingColumns()
    {
        (object model, IEnumerable<object> operations) = ReadModel();
        var migrations = (IReadOnlyDictionary<string, TypeInfo>)CallService("Migrations.IMigrationsAssembly", "get_Migrations")!;
        IEnumerable<object> migrated = migrations.Values
            .Select(type => CallService("Migrations.IMigrationsAssembly", "CreateMigration", type, Property(_facade, "ProviderName"))!)
            .SelectMany(static migration => (IEnumerable<object>)Property(migration, "UpOperations")!);

        // Only a column that no migration declares costs a query. It may come from a renaming or from SQL.
        object[] missing =
        [
            .. from column in ColumnsIn(operations).ExceptBy(ColumnsIn(migrated).Select(NameOf), NameOf)
               group column by TableOf(column)! into table
               where Exists(table.Key)
               let existing = ColumnsOf(table.Key)
               from column in table
               where !existing.Contains($"{Property(column, "Name")}", StringComparer.OrdinalIgnoreCase)
               select column,
        ];
        return [.. missing.Where(column => SqlOf([WithDefault(column)], model).All(TryExecute)).Select(NameOf)];

        static string NameOf(object column) => $"{Property(column, "Table")}.{Property(column, "Name")}";
    }

    private static IEnumerable<object> ColumnsIn(IEnumerable<object> operations) => operations.SelectMany(static one =>
        one.GetType().Name switch
        {
            "CreateTableOperation" => (IEnumerable<object>)Property(one, "Columns")!,
            "AddColumnOperation" => [one],
            _ => [],
        });

    // The rows that the migrations have inserted need a value.
    private static object WithDefault(object column)
    {
        if (Property(column, "IsNullable") is false && (Property(column, "DefaultValue") ?? Property(column, "DefaultValueSql")) is null)
        {
            var type = (Type)Property(column, "ClrType")!;
            object? value = type == typeof(string) ? string.Empty : type.IsValueType ? Activator.CreateInstance(type) : null;
            column.GetType().GetProperty("DefaultValue")!.SetValue(column, value);
        }

        return column;
    }

    private static Type? TypeOf(string name) =>
        Type.GetType($"{Library}.{name}, {Library}.Relational") ?? Type.GetType($"{Library}.{name}, {Library}");

    private static object? Property(object instance, string name) => instance.GetType().GetProperty(name)!.GetValue(instance);

    private static object? Invoke(MethodInfo method, object? instance, params object?[] arguments) =>
        method.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, arguments, null);

    private object? CallExtension(string name) =>
        TypeOf("RelationalDatabaseFacadeExtensions")?.GetMethod(name, [_facade.GetType()]) is { } method
            ? Invoke(method, null, _facade)
            : null;

    private object? CallService(string service, string name, params object?[] arguments)
    {
        var services = (IServiceProvider)_facade.GetType().GetInterface("IInfrastructure`1")!.GetProperty("Instance")!.GetValue(_facade)!;
        Type type = TypeOf(service)!;
        MethodInfo method = type.GetMethods()
            .Single(one => one.Name == name && one.GetParameters().Length == arguments.Length && one.ReturnType != typeof(void));
        return Invoke(method, services.GetService(type), arguments);
    }

    /// <summary>Returns the model, and the operations that create its schema.</summary>
    private (object Model, IEnumerable<object> Operations) ReadModel()
    {
        object model = CallService("Metadata.IDesignTimeModel", "get_Model")!;
        object? tables = Invoke(TypeOf("RelationalModelExtensions")!.GetMethod("GetRelationalModel")!, null, model);
        return (model, (IEnumerable<object>)CallService("Migrations.IMigrationsModelDiffer", "GetDifferences", null, tables)!);
    }

    /// <summary>Returns the quoted name of the table that an operation creates or changes; null if it has none.</summary>
    private string? TableOf(object operation)
    {
        if (operation.GetType().GetInterface("ITableMigrationOperation") is not { } type)
        {
            return null;
        }

        object? table = type.GetProperty("Table")!.GetValue(operation), schema = type.GetProperty("Schema")!.GetValue(operation);
        return (string?)CallService("Storage.ISqlGenerationHelper", "DelimitIdentifier", table, schema);
    }

    private string[] SqlOf(IEnumerable<object> operations, object model)
    {
        object[] selected = [.. operations];
        var typed = Array.CreateInstance(TypeOf("Migrations.Operations.MigrationOperation")!, selected.Length);
        selected.CopyTo(typed, 0);
        var commands = (IEnumerable<object>)CallService("Migrations.IMigrationsSqlGenerator", "Generate", typed, model, Type.Missing)!;
        return [.. commands.Select(static command => (string)Property(command, "CommandText")!)];
    }

    // Where PostgreSQL replaces SQL Server, a failed statement would be reported as a difference between the two.
    private bool Exists(string table) => Connection.GetType().Namespace == "Npgsql"
        ? Execute($"SELECT to_regclass($name${table}$name$) IS NOT NULL") is true
        : TryExecute($"SELECT 1 FROM {table} WHERE 0 = 1");

    private string[] ColumnsOf(string table) => (string[])WhileOpen(() =>
    {
        using DbCommand command = Connection.CreateCommand();
        command.CommandText = $"SELECT * FROM {table} WHERE 0 = 1";
        using DbDataReader reader = command.ExecuteReader();
        return Enumerable.Range(0, reader.FieldCount).Select(reader.GetName).ToArray();
    })!;

    private bool TryExecute(string sql)
    {
        try
        {
            Execute(sql);
            return true;
        }
        catch (DbException)
        {
            return false;
        }
    }

    private object? Execute(string sql) => WhileOpen(() =>
    {
        using DbCommand command = Connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    });

    private object? WhileOpen(Func<object?> work)
    {
        CallExtension("OpenConnection");
        try
        {
            return work();
        }
        finally
        {
            CallExtension("CloseConnection");
        }
    }
}
