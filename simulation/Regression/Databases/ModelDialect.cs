using System.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.EntityFrameworkCore.Storage;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Rows;

namespace SimGraph.Regression.Databases;

/// <summary>Any other provider. It knows only EF Core's model and cannot suspend foreign keys, so it updates rows in place.</summary>
internal sealed class ModelDialect() : Dialect("the database")
{
    public override int BatchSize => 1;

    public override string? Prologue => null;

    protected override IsolationLevel Isolation => IsolationLevel.Unspecified;

    public override string Limit(int rows) => string.Empty;

    /// <summary>Lists each table after those that it refers to.</summary>
    public override Catalog ReadCatalog(SqlSession session, DbContext? context, RowGaps gaps)
    {
        _ = context ?? throw new DatabaseException("the tables of this provider are unknown without a DbContext");
        gaps.Add(GapKind.NotCompared, "With this provider, tables outside the model are not compared or restored.", RowGaps.CheckInTest);
        List<ITable> remaining = [.. context.GetService<IDesignTimeModel>().Model.GetRelationalModel().Tables];
        IEnumerable<string?[]> cascades =
            from key in remaining.SelectMany(static table => table.ForeignKeyConstraints)
            where key.OnDeleteAction is not (ReferentialAction.NoAction or ReferentialAction.Restrict)
            let sql = $"merge into {TableLayout.Quote(key.Table.Name)}"
            select new[] { key.PrincipalTable.SchemaQualifiedName, nameof(WriteKinds.Delete), sql };
        var catalog = new Catalog([], []) { Definitions = Catalog.DefinitionsOf(cascades) };
        while (remaining is [var first, ..])
        {
            ITable next = remaining.Find(table => !table.ForeignKeyConstraints.Any(key => remaining.Contains(key.PrincipalTable)))
                ?? throw Catalog.Refusal(first.Name, "its foreign keys lead to a cycle");
            remaining.Remove(next);
            catalog.Tables.Add(TableOf(next, context));
        }

        return catalog;
    }

    public override IEnumerable<string> Undo(List<Snapshot.Difference> differences)
    {
        List<string> first = [], writes = [], last = [];
        foreach ((Table table, List<object?[]> surplus, List<object?[]> missing, _) in differences)
        {
            Dictionary<string, object?[]> present = surplus.ToDictionary(table.ConditionOnKey);
            writes.AddRange(missing.Select(row => present.Remove(table.ConditionOnKey(row)) ? Update(table, row) : Insert(table, row)));

            // An early deletion frees unique values, but a referenced row must outlast the references to it.
            (table.Layout.IsReferenced ? last : first).InsertRange(0, present.Values.Select(row => Delete(table, row)));
        }

        return [.. first, .. writes, .. last];
    }

    private static string Update(Table table, object?[] row)
    {
        IEnumerable<string> values = table.Columns.Select((one, i) => one.EqualTo(row[i])).Where((_, i) => !table.Layout.Columns[i].IsKey);
        return $"update {table.Sql} set {string.Join(',', values)} where {table.ConditionOnKey(row)}";
    }

    private static Table TableOf(ITable table, DbContext context)
    {
        var (names, types) = (context.GetService<ISqlGenerationHelper>(), context.GetService<IRelationalTypeMappingSource>());
        IReadOnlyList<IColumn> key = table.PrimaryKey?.Columns ?? throw Catalog.Refusal(table.Name, "it has no primary key");
        string sql = table.Triggers.Any() ? throw Catalog.Refusal(table.Name, "it has a trigger")
            : names.DelimitIdentifier(table.Name, table.Schema);
        var result = new TableLayout(table.SchemaQualifiedName, sql, table.ReferencingForeignKeyConstraints.Any());
        result.Columns.AddRange(
            from column in table.Columns
            where column.PropertyMappings is [] || column is { ComputedColumnSql: null, IsRowVersion: false }
            let isGenerated = key.Contains(column) && column.PropertyMappings[0].Property.ValueGenerated == ValueGenerated.OnAdd
            let isSerial = isGenerated && column.ProviderClrType.IsPrimitive
            let parent = table.ForeignKeyConstraints.FirstOrDefault(one => one.Columns.Contains(column))?.PrincipalTable
            select new TableColumn(column.Name, key.Contains(column), isSerial, parent?.SchemaQualifiedName));
        return new Table(sql, result, [.. result.Columns.Select(column => names.DelimitIdentifier(column.Name))
            .Select(name => new Column(name, name, value => types.GetMappingForValue(value).GenerateSqlLiteral(value)))]);
    }
}
