using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// What <see cref="RetainedItems"/> needs to know about a type. It depends only on the type, so all runs share it: the runtime's own
/// reflection cache does not survive a garbage collection.
/// </summary>
internal sealed class TypeLayout(Type type)
{
    private const BindingFlags DeclaredFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    // A weak table is banned because its content depends on the garbage collector. Here a lost entry is computed again with the same
    // result, so no run can observe that, and a strong table would keep unloaded assemblies alive.
#pragma warning disable RS0030
    private static readonly ConditionalWeakTable<Type, TypeLayout> Known = [];
#pragma warning restore RS0030

    /// <summary>Whether the type only wraps other values. A scope wraps the body of each task in a closure.</summary>
    public bool IsContainer { get; } = type == typeof(CancellationToken) || type.DeclaringType == typeof(TaskScope)
        || type.Name.StartsWith("KeyValuePair`", StringComparison.Ordinal) || type.Name.StartsWith("ValueTuple`", StringComparison.Ordinal);

    public bool IsImmutableArray { get; } = type is { IsGenericType: true, Name: "ImmutableArray`1" };

    /// <summary>False for an array of value types: it is a buffer, and there is no way to know which elements are in use.</summary>
    public bool IsGrowable { get; } = type.IsArray
        ? !type.GetElementType()!.IsValueType
        : type is { IsValueType: false, Namespace: "System.Collections.Generic" } && type.IsAssignableTo(typeof(IEnumerable));

    /// <summary>The fields that can lead to a collection, including inherited ones, sorted by name.</summary>
    public NamedField[] Fields => field ??= FindFields();

#pragma warning disable RS0030 // The table's content cannot affect a run; see its declaration.
    public static TypeLayout Of(Type type) => Known.GetValue(type, static type => new TypeLayout(type));
#pragma warning restore RS0030

    /// <summary>The name under which the captured variables of a method are reported.</summary>
    public static string NameOf(MethodInfo method) => $"{OuterOf(method.DeclaringType)}.{Plain(method.Name)}";

    public FieldInfo? FindDeclared(string name)
    {
        foreach (NamedField candidate in Fields)
        {
            if (candidate.Info.Name == name && candidate.Info.DeclaringType == type)
            {
                return candidate.Info;
            }
        }

        return null;
    }

    private NamedField[] FindFields()
    {
        var declared = new List<FieldInfo>();
        for (Type? level = type; level is not null; level = level.BaseType)
        {
            declared.AddRange(level.GetFields(DeclaredFields).Where(static field => MayRefer(field.FieldType)));
        }

        return [.. declared.OrderBy(static field => field.Name, StringComparer.Ordinal).Select(Named)];
    }

    private static bool MayRefer(Type type) => !type.IsPrimitive && !type.IsEnum && !type.IsPointer && type != typeof(string)
        && (!type.IsValueType || Array.Exists(type.GetFields(DeclaredFields), static field => MayRefer(field.FieldType)));

    // The compiler names the field of a property or of a constructor's parameter <Name>suffix, and the class of a closure <>suffix.
    private static NamedField Named(FieldInfo field) => new(
        field, field.DeclaringType is { IsGenericType: false, Name: [not '<', ..] } type ? $"{type.Name}.{Plain(field.Name)}" : null);

    private static string Plain(string name) => name.TrimStart('<').Split('>')[0];

    private static string? OuterOf(Type? type) => type is { Name: ['<', ..] } ? OuterOf(type.DeclaringType) : type?.Name;

    /// <param name="Info">The field.</param>
    /// <param name="Name">Null if the field is reported under the field that refers to its object.</param>
    internal sealed record NamedField(FieldInfo Info, string? Name);
}
