using System.Reflection;

namespace SimGraph.Rules.Hooks;

/// <summary>
/// Reads objects of a hosted program by the names of their members, because each process has its own copies of their types. A member that
/// this version of a library lacks reads as null.
/// </summary>
internal static class Members
{
    public const BindingFlags OfInstance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>Follows a path of fields and properties.</summary>
    public static object? Read(object? owner, params ReadOnlySpan<string> path)
    {
        foreach (string name in path)
        {
            owner = owner is null ? null : ReadOne(owner, name);
        }

        return owner;
    }

    /// <summary>Returns the instance fields of a type and of its base types, in a fixed order.</summary>
    public static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null ? []
        : type.GetFields(OfInstance | BindingFlags.DeclaredOnly).OrderBy(static field => field.MetadataToken)
            .Concat(FieldsOf(type.BaseType));

    /// <summary>Whether the type of the object, or one of its base types, has this full name.</summary>
    public static bool Is(object? value, string typeName)
    {
        Type? type = value?.GetType();
        while (type is not null && type.FullName != typeName)
        {
            type = type.BaseType;
        }

        return type is not null;
    }

    private static object? ReadOne(object owner, string name)
    {
        const BindingFlags Declared = OfInstance | BindingFlags.DeclaredOnly;
        for (Type? type = owner.GetType(); type is not null; type = type.BaseType)
        {
            if (type.GetField(name, Declared) is { } field)
            {
                return field.GetValue(owner);
            }

            if (type.GetProperty(name, Declared) is { } property)
            {
                return property.GetValue(owner);
            }
        }

        return null;
    }
}
