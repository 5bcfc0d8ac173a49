using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using static System.FormattableString;

namespace SimGraph.SqlServerStandIn.Schema;

// A table is created without the T-SQL of its model. Each translated piece is then added by a statement of its own, whose failure is only
// a notice. So an expression that PostgreSQL refuses becomes a gap, and the application still starts.
/// <summary>Generates the schema, for <c>EnsureCreated</c> and <see cref="ModelMigrator"/> alike.</summary>
internal sealed class SchemaGenerator(IMigrationsSqlGenerator postgres) : IMigrationsSqlGenerator
{
    public const string CreateTextType = $"CREATE EXTENSION IF NOT EXISTS {ColumnTypes.Text};";

    /// <summary>The SQLSTATE of the notice that names an omitted piece.</summary>
    public const string OmissionState = "SG001";

    /// <summary>An annotation of indexes, which PostgreSQL refuses before version 15.</summary>
    public const string NullsDistinct = "Npgsql:NullsDistinct";

    public IReadOnlyList<MigrationCommand> Generate(
        IReadOnlyList<MigrationOperation> operations, IModel? model, MigrationsSqlGenerationOptions options)
    {
        CreateTableOperation[] tables = [.. operations.OfType<CreateTableOperation>()];
        bool hasText = tables.SelectMany(static table => table.Columns).Any(static column => column.ColumnType == ColumnTypes.Text);
        List<MigrationOperation> translated = hasText ? [new SqlOperation { Sql = CreateTextType }] : [];
        RenameDuplicates(operations.OfType<CreateIndexOperation>());
        foreach (MigrationOperation operation in operations)
        {
            if (operation is CreateIndexOperation index && (index.Filter is not null || index[NullsDistinct] is false))
            {
                CreateTableOperation? indexed = Array.Find(tables, one => (one.Schema, one.Name) == (index.Schema, index.Table));
                index.Filter = index.Filter is null ? null : SqlExpression.Translate(index.Filter, indexed?.Columns ?? []);
                string create = postgres.Generate([index], model, options)[0].CommandText;
                translated.Add(new SqlOperation { Sql = Attempt(create, $"the index {index.Name}", index.Table) });
                continue;
            }

            translated.Add(operation);
            if (operation is CreateTableOperation table && ExtractSql(table) is [_, ..] statements)
            {
                translated.Add(new SqlOperation { Sql = string.Join('\n', statements) });
            }
        }

        return postgres.Generate(translated, model, options);
    }

    // The name of an index must be unique in its table for SQL Server, but in its schema for PostgreSQL.
    private static void RenameDuplicates(IEnumerable<CreateIndexOperation> indexes)
    {
        foreach (CreateIndexOperation index in indexes.GroupBy(static one => (one.Schema, one.Name))
            .SelectMany(static same => same.Skip(1)))
        {
            index.Name = $"{index.Table}_{index.Name}";
        }
    }

    /// <summary>Removes the T-SQL from a table, and returns the statements that replace it.</summary>
    private static List<string> ExtractSql(CreateTableOperation table)
    {
        List<string> statements = [.. table.Columns.Select(column => ExtractSql(table, column)).OfType<string>()];
        foreach (AddCheckConstraintOperation check in table.CheckConstraints)
        {
            string condition = SqlExpression.Translate(check.Sql, table.Columns);
            string add = $"ALTER TABLE {NameOf(table)} ADD CONSTRAINT {Quoted.Name(check.Name)} CHECK ({condition})";
            statements.Add(Attempt(add, $"the check constraint {check.Name}", table.Name));
        }

        table.CheckConstraints.Clear();
        table.CheckConstraints.AddRange(
            from column in table.Columns
            where column is { ColumnType: ColumnTypes.Text or "text", MaxLength: > 0 }
            select new AddCheckConstraintOperation
            {
                Name = $"length of {column.Name}",
                Sql = Invariant($"length({Quoted.Name(column.Name)}) <= {column.MaxLength}"),
            });
        return statements;
    }

    private static string? ExtractSql(CreateTableOperation table, AddColumnOperation column)
    {
        if (column is { IsRowVersion: true, ColumnType: "bytea" or "bigint" })
        {
            string next = column.ColumnType == "bytea" ? "int8send(nextval('rowversion'))" : "nextval('rowversion')";
            return $"CREATE SEQUENCE IF NOT EXISTS rowversion; {SetAtEachWrite(table, column, next)}";
        }

        if ((column.ComputedColumnSql ?? column.DefaultValueSql) is not [_, ..] sql)
        {
            return null;
        }

        bool isComputed = column.ComputedColumnSql is not null;
        (column.ComputedColumnSql, column.DefaultValueSql, column.IsStored) = (null, null, null);
        column.DefaultValue = column.IsNullable ? null : EmptyValueOf(column.ClrType);
        string name = Quoted.Name(column.Name);
        string value = SqlExpression.Translate(sql, isComputed ? table.Columns : []);
        value = column.ColumnType == "boolean" ? $"({value})::boolean" : value;
        if (!isComputed)
        {
            string alter = $"ALTER TABLE {NameOf(table)} ALTER {name} SET DEFAULT {value}";
            return Attempt(alter, $"the default of {table.Name}.{column.Name}");
        }

        // The UPDATE of the empty table checks the expression, which a trigger does only when it fires.
        string compute = $"UPDATE {NameOf(table)} SET {name} = {value}; {SetAtEachWrite(table, column, value)}";
        return Attempt(compute, $"the formula of {table.Name}.{column.Name}");
    }

    private static object? EmptyValueOf(Type type) =>
        type == typeof(string) ? string.Empty : type.IsValueType ? Activator.CreateInstance(type) : null;

    // A trigger also covers ExecuteUpdate. Unlike a generated column, it may call any function.
    private static string SetAtEachWrite(CreateTableOperation table, ColumnOperation column, string value)
    {
        string function = Quoted.Name(table.Schema, $"{column.Name} of {table.Name}");
        string body = $"BEGIN SELECT {value} INTO NEW.{Quoted.Name(column.Name)} FROM (SELECT NEW.*) written; RETURN NEW; END";
        return $"""
            CREATE OR REPLACE FUNCTION {function}() RETURNS trigger LANGUAGE plpgsql AS {Quoted.Text(body)};
            CREATE TRIGGER {Quoted.Name(column.Name)} BEFORE INSERT OR UPDATE ON {NameOf(table)}
            FOR EACH ROW EXECUTE FUNCTION {function}();
            """;
    }

    /// <summary>Wraps a statement, so that its failure only reports the piece as omitted.</summary>
    public static string Attempt(string statement, string piece, string guardedTable = "") => $"""
        DO $attempt$ BEGIN EXECUTE {Quoted.Text(statement)};
        EXCEPTION WHEN OTHERS THEN
          RAISE NOTICE USING ERRCODE = '{OmissionState}', MESSAGE = {Quoted.Text(piece)}, TABLE = {Quoted.Text(guardedTable)};
        END $attempt$;
        """;

    private static string NameOf(CreateTableOperation table) => Quoted.Name(table.Schema, table.Name);
}
