using System.Collections;
using static SimGraph.Hosting.Guest.Runtime.Processes.ProgramObjects;

namespace SimGraph.Hosting.Suites.Guest.Calls;

/// <summary>What the model of EF Core says about an entity type. Create it on a thread of the program.</summary>
internal sealed class MemoryEntity
{
    public MemoryEntity(object type)
    {
        (Type, FullName, Name) = (type, (string)Call(type, "get_Name")!, NameOf(type));
        object[] properties = List(Call(type, "GetFlattenedProperties") ?? Call(type, "GetProperties"));
        object[] key = List(Call(Call(type, "FindPrimaryKey"), "get_Properties"));
        Columns = Array.ConvertAll(properties, property => ColumnOf(property, isKey: key.Contains(property)));
        IsReferenced = List(Call(type, "GetReferencingForeignKeys")) is not [];
        UniqueColumns =
        [
            .. from constraint in List(Call(type, "GetIndexes")).Concat(List(Call(type, "GetForeignKeys")))
                   .Where(static one => Call(one, "get_IsUnique") is true).Concat(List(Call(type, "GetKeys")))
               from property in List(Call(constraint, "get_Properties"))
               where !key.Contains(property) || GenerationOf(property) == 0
               select property,
        ];
        HasVersion = properties.Any(static property => Call(property, "get_IsConcurrencyToken") is true)
            || (Call(Call(type, "FindOwnership"), "get_PrincipalEntityType") is { } owner && new MemoryEntity(owner).HasVersion);
    }

    public object Type { get; }

    public string FullName { get; }

    public string Name { get; }

    public (string Name, bool IsKey, bool IsSerial, string? References)[] Columns { get; }

    public bool IsReferenced { get; }

    /// <summary>The properties of its unique indexes and keys, except for a generated primary key.</summary>
    public object[] UniqueColumns { get; }

    /// <summary>The provider does not generate versions, and keeps the earlier changes of a save that meets a conflict.</summary>
    public bool HasVersion { get; }

    public static object[] List(object? sequence) => [.. (sequence as IEnumerable)?.Cast<object>() ?? []];

    private static string NameOf(object? type) => (string)Call(type, "ShortName")!;

    private static int GenerationOf(object property) => (int)Call(property, "get_ValueGenerated")!;

    private static (string, bool, bool, string?) ColumnOf(object property, bool isKey)
    {
        bool isSerial = isKey && GenerationOf(property) != 0 && Call(property, "get_ClrType") is Type { IsPrimitive: true };
        object? principal = Call(List(Call(property, "GetContainingForeignKeys")).FirstOrDefault(), "get_PrincipalEntityType");
        return ((string)Call(property, "get_Name")!, isKey, isSerial, principal is null ? null : NameOf(principal));
    }
}
