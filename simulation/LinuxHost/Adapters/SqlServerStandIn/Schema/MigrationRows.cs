using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn.Schema;

// A migration may insert rows that the model does not have, such as the roles without which no user can register. It was written for the
// tables of its time. So columns that have been dropped since are left out, and a row that still does not fit is reported as a gap.
/// <summary>Inserts the rows of <c>InsertData</c> into the tables for which the model has no rows.</summary>
internal sealed class MigrationRows(IMigrationsSqlGenerator generator, IModel model, StandInReports reports)
{
    /// <param name="migrations">The operations of all migrations, in their order.</param>
    /// <param name="schema">The operations that create the new tables from the model.</param>
    public IEnumerable<string> Statements(MigrationOperation[] migrations, MigrationOperation[] schema)
    {
        // The migrations delete rows when a HasData is removed from the model.
        string[] ofModel =
        [
            .. schema.OfType<InsertDataOperation>().Select(static one => one.Table),
            .. migrations.OfType<DeleteDataOperation>().Select(static one => one.Table),
        ];
        return from insert in migrations.OfType<InsertDataOperation>()
               where !ofModel.Contains(insert.Table)
               from table in schema.OfType<CreateTableOperation>()
               where table.Name == insert.Table && (table.Schema ?? "dbo") == (insert.Schema ?? "dbo")
               from statement in Insert(Fitted(insert, table))
               select statement;
    }

    private static InsertDataOperation Fitted(InsertDataOperation insert, CreateTableOperation table)
    {
        string[] columns = Array.FindAll(insert.Columns, name => table.Columns.Exists(column => column.Name == name));
        var values = new object?[insert.Values.GetLength(0), columns.Length];
        for (int row = 0; row < values.GetLength(0); row++)
        {
            for (int column = 0; column < columns.Length; column++)
            {
                values[row, column] = insert.Values[row, Array.IndexOf(insert.Columns, columns[column])];
            }
        }

        return new InsertDataOperation { Schema = table.Schema, Table = table.Name, Columns = columns, Values = values };
    }

    private string[] Insert(InsertDataOperation insert)
    {
        string piece = $"the rows that migrations insert into {insert.Table}";
        try
        {
            return [.. generator.Generate([insert], model).Select(command => SchemaGenerator.Attempt(command.CommandText, piece))];
        }
        catch (Exception exception) when (exception is InvalidOperationException or InvalidCastException or FormatException)
        {
            // A column has changed its type.
            reports.Omitted(piece, []);
            return [];
        }
    }
}
