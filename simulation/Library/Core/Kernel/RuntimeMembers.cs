// .NET has no public way to list waiting async methods, or to run an item of its thread pool. The library and hosted programs both read
// private members for that, and any version of .NET may rename one. So they get them here, where a missing member has a clear error.

using System.Collections.Concurrent;
using System.Reflection;

namespace SimGraph.Simulation.Kernel;

/// <summary>Finds and reads the private members of .NET's own types.</summary>
internal static class RuntimeMembers
{
    public const BindingFlags Any = BindingFlags.Static | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static readonly ConcurrentDictionary<(Type Type, string Name), FieldInfo?> Fields = new();

    /// <summary>Returns a type of the core library by its full name; null if this version lacks it.</summary>
    public static Type? FindType(string name) => typeof(object).Assembly.GetType(name);

    /// <exception cref="MissingMemberException">The core library lacks the type.</exception>
    public static Type Type(string name) => FindType(name) ?? throw Gap(name);

    /// <summary>Returns a field of a type or of its base types; null if there is none.</summary>
    public static FieldInfo? FindField(Type? type, string name) => type is null ? null
        : Fields.GetOrAdd((type, name), static key => key.Type.GetField(key.Name, Any) ?? FindField(key.Type.BaseType, key.Name));

    /// <exception cref="MissingMemberException">The type lacks the field.</exception>
    public static FieldInfo Field(Type type, string name) => FindField(type, name) ?? throw Gap($"{type}.{name}");

    /// <exception cref="MissingMemberException">The type lacks the property.</exception>
    public static PropertyInfo Property(Type type, string name) => type.GetProperty(name, Any) ?? throw Gap($"{type}.{name}");

    /// <summary>Returns a method without overloads.</summary>
    /// <exception cref="MissingMemberException">The type lacks the method.</exception>
    public static MethodInfo Method(Type type, string name) => type.GetMethod(name, Any) ?? throw Gap($"{type}.{name}");

    /// <summary>Reads a field that only some kinds of objects have; null for the others.</summary>
    public static object? Read(object? owner, string field) => FindField(owner?.GetType(), field)?.GetValue(owner);

    /// <summary>The same for a public property.</summary>
    public static object? ReadProperty(object owner, string name) =>
        Array.Find(owner.GetType().GetProperties(), property => property.Name == name)?.GetValue(owner);

    private static MissingMemberException Gap(string member) => new($".NET {Environment.Version} lacks {member}, which SimGraph needs");
}
