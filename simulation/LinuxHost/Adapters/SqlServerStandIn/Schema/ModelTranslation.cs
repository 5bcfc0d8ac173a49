using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Metadata.Builders;
using Microsoft.EntityFrameworkCore.Metadata.Conventions;
using Microsoft.EntityFrameworkCore.Metadata.Conventions.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using Npgsql.EntityFrameworkCore.PostgreSQL.Metadata;
using SimGraph.Hosting.Contracts;

namespace SimGraph.SqlServerStandIn.Schema;

// This is a convention and not an IModelCustomizer, because a context has only one of those, which libraries such as OpenIddict replace.
/// <summary>Translates the types and the generated keys of a model. <see cref="SchemaGenerator"/> translates its SQL.</summary>
internal sealed class ModelTranslation(StandInReports reports) : IConventionSetPlugin, IModelFinalizingConvention
{
    // Both providers have these annotations, with their own prefixes.
    private static readonly string[] SequenceSettings =
        ["HiLoSequenceName", "HiLoSequenceSchema", "SequenceName", "SequenceNameSuffix", "SequenceSchema"];

    public ConventionSet ModifyConventions(ConventionSet conventionSet)
    {
        conventionSet.ModelFinalizingConventions.Insert(0, this);
        return conventionSet;
    }

    public void ProcessModelFinalizing(IConventionModelBuilder modelBuilder, IConventionContext<IConventionModelBuilder> context)
    {
        var model = (IMutableModel)modelBuilder.Metadata;
        string? collation = model.RemoveAnnotation(RelationalAnnotationNames.Collation)?.Value as string;
        model.SetValueGenerationStrategy(TranslateKeys(model) ?? NpgsqlValueGenerationStrategy.IdentityAlwaysColumn);
        foreach (IMutableEntityType entity in model.GetEntityTypes().Where(static one => one.ClrType != typeof(HistoryRow)))
        {
            Translate(entity, collation, entity.IsMappedToJson());
            TranslateIndexes(entity);
            ReportOmissions(entity);
        }
    }

    private static void Translate(IMutableTypeBase type, string? collation, bool isJson)
    {
        type.RemoveAnnotation("Relational:ContainerColumnType");
        if (isJson)
        {
            return;
        }

        foreach (IMutableProperty column in type.GetDeclaredProperties())
        {
            ColumnTypes.Translate(column, collation);
            TranslateGeneration(column);
        }

        foreach (IMutableComplexType part in type.GetDeclaredComplexProperties().Select(static one => one.ComplexType))
        {
            Translate(part, collation, isJson: part[RelationalAnnotationNames.ContainerColumnName] is not null);
        }
    }

    // In a unique index of SQL Server, two nulls are duplicates. EF Core filters them out, unless the model calls HasFilter itself.
    private static void TranslateIndexes(IMutableEntityType entity)
    {
        foreach (IMutableIndex index in entity.GetDeclaredIndexes().Where(static one => one.IsUnique))
        {
            if (index.FindAnnotation(RelationalAnnotationNames.Filter) is not null && HasNullableColumn(index))
            {
                index[SchemaGenerator.NullsDistinct] = false;
            }
        }
    }

    private static void TranslateGeneration(IMutableProperty column)
    {
        if (TranslateKeys(column) is not { } strategy)
        {
            return;
        }

        column.SetValueGenerationStrategy(strategy);
        if (strategy != NpgsqlValueGenerationStrategy.None)
        {
            ((IConventionProperty)column).Builder.ValueGenerated(ValueGenerated.OnAdd, fromDataAnnotation: true);
        }

        if (column["SqlServer:IdentitySeed"] is long seed and not 1)
        {
            column.SetIdentityStartValue(seed);
            column.SetIdentityMinValue(Math.Min(seed, 1));
        }

        if (column["SqlServer:IdentityIncrement"] is int increment and > 1)
        {
            column.SetIdentityIncrementBy(increment);
        }
    }

    private static NpgsqlValueGenerationStrategy? TranslateKeys(IMutableAnnotatable owner)
    {
        foreach (string setting in SequenceSettings)
        {
            owner[$"Npgsql:{setting}"] = owner[$"SqlServer:{setting}"];
        }

        return owner["SqlServer:ValueGenerationStrategy"]?.ToString() switch
        {
            "IdentityColumn" => NpgsqlValueGenerationStrategy.IdentityAlwaysColumn,
            "SequenceHiLo" => NpgsqlValueGenerationStrategy.SequenceHiLo,
            "Sequence" => NpgsqlValueGenerationStrategy.Sequence,
            "None" => NpgsqlValueGenerationStrategy.None,
            _ => null,
        };
    }

    private void ReportOmissions(IMutableEntityType entity)
    {
        string table = entity.GetTableName() ?? entity.ShortName();
        if (entity["SqlServer:IsTemporal"] is true)
        {
            reports.Omitted($"the history of the temporal table {table}", []);
        }

        foreach (IMutableTrigger trigger in entity.GetDeclaredTriggers())
        {
            reports.Omitted($"the trigger {trigger.ModelName}", [table]);
        }
    }

    // The type of Properties has changed in EF Core 11, so a direct call would fit only some versions.
    private static bool HasNullableColumn(IMutableIndex index) =>
        ((IEnumerable<object>)typeof(IMutableIndex).GetProperty(nameof(index.Properties))!.GetValue(index)!)
        .OfType<IReadOnlyProperty>().Any(static one => one.IsNullable);
}
