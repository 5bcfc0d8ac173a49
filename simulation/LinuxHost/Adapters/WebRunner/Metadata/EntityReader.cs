using System.Reflection;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Rules.Endpoints;
using static SimGraph.WebRunner.ModelRows;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Describes the requests of <see cref="ModelRows"/> as routes, so that the search chooses their values.</summary>
internal sealed class EntityReader(TypeReader types)
{
    private readonly JsonSerializerOptions _json = Json;

    public RouteShape[] Read(IEnumerable<Type> contexts, IServiceProvider services)
    {
        using IServiceScope scope = services.CreateScope();
        return [.. EntitiesOf(contexts, scope.ServiceProvider).Select(one => Describe(one.Entity)).DistinctBy(static one => one.Pattern)];
    }

    // Without a relational provider, the name of the class stands for its table.
    private static string TableOf(object entity) =>
        Type.GetType("Microsoft.EntityFrameworkCore.RelationalEntityTypeExtensions, Microsoft.EntityFrameworkCore.Relational")
            ?.GetMethod("GetTableName")!.Invoke(null, [entity]) as string ?? Get<Type>(entity, "ClrType").Name;

    private RouteShape Describe(object entity)
    {
        Type type = Get<Type>(entity, "ClrType");
        IEnumerable<RouteInput> columns =
            from property in Get<IEnumerable<object>>(entity, "GetProperties")
            let principal = Get<IEnumerable<object>>(property, "GetContainingForeignKeys").FirstOrDefault()
            let generation = $"{Get<object>(property, "ValueGenerated")}"
            where principal is not null || generation == "Never" || (generation == "OnAdd" && !Get<bool>(property, "IsPrimaryKey"))
            where Get<string>(property, "Name") != Get<string?>(entity, "GetDiscriminatorPropertyName")
            select Describe(property, type, principal is null ? null : TableOf(Get<object>(principal, "PrincipalEntityType")));
        RouteInput body = new() { Name = type.Name, Place = InputPlace.Body, Kind = InputKind.Object, Children = [.. columns] };
        return new("POST", PathOf(type), PathOf(type)) { Table = TableOf(entity), Inputs = [body] };
    }

    private RouteInput Describe(object property, Type owner, string? references)
    {
        object[] attributes = Get<PropertyInfo?>(property, "PropertyInfo")?.GetCustomAttributes(inherit: true) ?? [];
        var declared = new Declaration(Get<string>(property, "Name"), TypeOf(property), attributes)
        {
            IsOptional = Get<bool>(property, "IsNullable"),
            Parents = [owner],
        };
        RouteInput input = types.Read(declared, InputPlace.Body, value => JsonSerializer.Serialize(value, _json));
        input.Max ??= input.Kind == InputKind.Text && Get<int?>(property, "GetMaxLength") is > 0 and var length ? length : null;
        input.References = references;

        // An optional time usually says that a row has been deleted or closed. A list or a document keeps the value of its initializer.
        input.IsUnusual |= input.Kind == InputKind.Unknown || (input.IsOptional && input.Kind is InputKind.DateTime or InputKind.Date);
        return input;
    }
}
