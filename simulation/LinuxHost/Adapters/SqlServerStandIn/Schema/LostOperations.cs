using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore.Migrations.Operations;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn.Schema;

/// <summary>Reports what migrations do beyond their model, and is therefore missing.</summary>
/// <param name="schema">The operations that create the model.</param>
/// <param name="reports">Receives the omissions.</param>
internal sealed partial class LostOperations(IReadOnlyList<MigrationOperation> schema, StandInReports reports)
{
    private readonly string[] _tables = [.. schema.OfType<CreateTableOperation>().Select(static table => table.Name)];

    // Such SQL may refuse or complete later writes, unlike a view or an update of existing rows.
    [GeneratedRegex(@"\b(TRIGGER|UNIQUE|CONSTRAINT|CHECK|REFERENCES)\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Guard { get; }

    [GeneratedRegex(@"(?<=\[)[^\]]+|\w+")]
    private static partial Regex Name { get; }

    public void Report((string Id, IReadOnlyList<MigrationOperation> Operations)[] migrations)
    {
        MigrationOperation[] all = [.. migrations.SelectMany(static one => one.Operations)];
        foreach ((string id, IReadOnlyList<MigrationOperation> operations) in migrations)
        {
            foreach (string sql in operations.OfType<SqlOperation>().Select(static one => one.Sql))
            {
                IEnumerable<string> names = Guard.IsMatch(sql) ? Name.Matches(sql).Select(static name => name.Value) : [];
                reports.Omitted($"the SQL of the migration {id}", [.. _tables.Intersect(names, StringComparer.OrdinalIgnoreCase)]);
            }
        }

        // Npgsql shortens long names, so an index is recognized by its columns.
        foreach (CreateIndexOperation index in LastingUniqueIndexes(all).Where(one => _tables.Contains(one.Table))
            .ExceptBy(LastingUniqueIndexes(schema).Select(KeyOf), KeyOf))
        {
            reports.Omitted($"the unique index {index.Name} of a migration", [index.Table]);
        }

        static string KeyOf(CreateIndexOperation index) => string.Join('\n', index.Columns.Prepend(index.Table));
    }

    private static List<CreateIndexOperation> LastingUniqueIndexes(IEnumerable<MigrationOperation> operations)
    {
        List<CreateIndexOperation> indexes = [];
        foreach (MigrationOperation operation in operations)
        {
            string? ended = (operation as DropIndexOperation)?.Name ?? (operation as RenameIndexOperation)?.Name;
            indexes.RemoveAll(index => index.Name == ended || index.Table == (operation as DropTableOperation)?.Name);
            if (operation is CreateIndexOperation { IsUnique: true } created)
            {
                indexes.Add(created);
            }
        }

        return indexes;
    }
}
