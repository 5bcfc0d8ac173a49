using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using Microsoft.EntityFrameworkCore.Storage;
using Npgsql;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn.Schema;

// Migrations have the types and the SQL of SQL Server at every step, so they are not executed. The model describes their result, and the
// history records them as applied. GetPendingMigrations() therefore lists them before Migrate(), and none afterwards.
/// <summary>Creates the missing tables of a context from its model when the application migrates.</summary>
internal sealed class ModelMigrator(DbContext context, StandInReports reports) : IMigrator, ModelMigrator.ISinceVersion9
{
    /// <summary>Makes this method virtual, so that it also implements the member that later versions of IMigrator have.</summary>
    internal interface ISinceVersion9
    {
        bool HasPendingModelChanges();
    }

    public bool HasPendingModelChanges() => false;

    public void Migrate(string? targetMigration)
    {
        bool hasChanged = Apply(targetMigration);
        Seeder<Action<DbContext, bool>>("Seeder")?.Invoke(context, hasChanged);
    }

    public Task MigrateAsync(string? targetMigration, CancellationToken cancellationToken)
    {
        bool hasChanged = Apply(targetMigration);
        return Seeder<Func<DbContext, bool, CancellationToken, Task>>("AsyncSeeder")?.Invoke(context, hasChanged, cancellationToken)
            ?? Task.CompletedTask;
    }

    public string GenerateScript(string? fromMigration, string? toMigration, MigrationsSqlGenerationOptions options) =>
        throw Refuse("the script of a migration is T-SQL");

    // UseSeeding exists since version 9.
    private T? Seeder<T>(string property)
        where T : Delegate => typeof(CoreOptionsExtension).GetProperty(property)
            ?.GetValue(context.GetService<IDbContextOptions>().FindExtension<CoreOptionsExtension>()) as T;

    private NotSupportedException Refuse(string reason)
    {
        reports.Refused(reason);
        return new NotSupportedException($"PostgreSQL stands in for SQL Server, and {reason}.");
    }

    private bool Apply(string? target)
    {
        IMigrationsAssembly migrations = context.GetService<IMigrationsAssembly>();
        if (target is [_, ..] && migrations.FindMigrationId(target) != migrations.Migrations.Keys.LastOrDefault())
        {
            throw Refuse("only the latest migration can be a target");
        }

        if (context.GetService<IRelationalDatabaseCreator>() is var creator && !creator.Exists())
        {
            creator.Create();
        }

        if (context.Database.GetPendingMigrations().ToArray() is not [_, ..] pending)
        {
            return false;
        }

        reports.Replaced("the migrations, by a schema from the model");
        IModel model = context.GetService<IDesignTimeModel>().Model;
        IReadOnlyList<MigrationOperation> schema =
            context.GetService<IMigrationsModelDiffer>().GetDifferences(null, model.GetRelationalModel());
        (string Id, IReadOnlyList<MigrationOperation> Operations)[] steps =
            [.. pending.Select(id => (id, migrations.CreateMigration(migrations.Migrations[id], StandIn.Provider).UpOperations))];
        new LostOperations(schema, reports).Report(steps);
        context.Database.OpenConnection();
        try
        {
            Create(schema, model, pending, [.. steps.SelectMany(static step => step.Operations)]);
        }
        finally
        {
            context.Database.CloseConnection();
        }

        return true;
    }

    // Another context or another host may have created some of the tables.
    private void Create(IReadOnlyList<MigrationOperation> schema, IModel model, string[] migrations, MigrationOperation[] operations)
    {
        var connection = (NpgsqlConnection)context.Database.GetDbConnection();
        using NpgsqlTransaction transaction = connection.BeginTransaction();
        Execute("SELECT pg_advisory_xact_lock(1433)");
        var existing = (string[])Execute(
            "SELECT array(SELECT nspname || '.' || relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace)")!;
        MigrationOperation[] missing = [.. schema.Where(operation => !existing.Contains(RelationOf(operation)))];
        IHistoryRepository history = context.GetService<IHistoryRepository>();
        IMigrationsSqlGenerator generator = context.GetService<IMigrationsSqlGenerator>();
        string[] statements =
        [
            .. generator.Generate(missing, model).Select(static command => command.CommandText),
            .. new MigrationRows(generator, model, reports).Statements(operations, missing),
            history.GetCreateIfNotExistsScript(),
            .. from id in migrations
               let insert = history.GetInsertScript(new HistoryRow(id, ProductInfo.GetVersion()))
               select $"{insert.TrimEnd().TrimEnd(';')} ON CONFLICT DO NOTHING;",
        ];
        Execute(string.Join('\n', statements));
        transaction.Commit();
        connection.ReloadTypes();

        object? Execute(string sql)
        {
            using var command = new NpgsqlCommand(sql, connection);
            return command.ExecuteScalar();
        }
    }

    private static string? RelationOf(MigrationOperation operation) => operation switch
    {
        ITableMigrationOperation change => $"{change.Schema ?? "public"}.{change.Table}",
        CreateSequenceOperation sequence => $"{sequence.Schema ?? "public"}.{sequence.Name}",
        _ => null,
    };
}
