using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Reflection helpers for the records that make up plans.</summary>
internal static class PlanRecords
{
    private const string CloneMethod = "<Clone>$";

    /// <summary>The settable properties, in declaration order.</summary>
    public static IEnumerable<PropertyInfo> PropertiesOf(Type record) => record
        .GetProperties(BindingFlags.Public | BindingFlags.Instance)
        .Where(property => property.CanRead && property.CanWrite && property.GetIndexParameters().Length == 0)
        .OrderBy(property => property.MetadataToken);

    /// <summary>The settable properties that shrinking may change.</summary>
    public static IEnumerable<PropertyInfo> EditableOf(Type record) =>
        PropertiesOf(record).Where(static property => property.GetCustomAttribute<KeptInShrinkingAttribute>() is null);

    /// <summary>Whether the type is a record class, which <c>with</c> can copy.</summary>
    public static bool IsRecord(Type type) => type.IsClass && type.GetMethod(CloneMethod) is not null;

    public static bool IsList(PropertyInfo property) => PlanLists.IsList(property.PropertyType);

    /// <summary>Whether a record contains lists or records.</summary>
    public static bool HasParts(Type record) =>
        IsRecord(record) && PropertiesOf(record).Any(static property => IsList(property) || IsRecord(property.PropertyType));

    /// <summary>Creates a record with default values; null if the type has no parameterless constructor or has required members.</summary>
    public static object? DefaultOf(Type record) => IsMadeByInitializer(record)
        && record.GetCustomAttribute<RequiredMemberAttribute>() is null ? Activator.CreateInstance(record) : null;

    public static bool IsMadeByInitializer(Type record) => record.GetConstructor(Type.EmptyTypes) is not null;

    /// <summary>Returns a copy with one property changed.</summary>
    public static object With(object record, PropertyInfo property, object? value)
    {
        object copy = record.GetType().GetMethod(CloneMethod)!.Invoke(record, null)!;
        property.SetValue(copy, value);
        return copy;
    }

    public static object ListOf(PropertyInfo property, IReadOnlyList<object?> items) => PlanLists.Of(property.PropertyType, items);
}
