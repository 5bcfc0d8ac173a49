using System.Collections;
using System.Reflection;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Finds memory leaks: collections that still hold items while the program is idle. It follows fields from the running tasks of a process,
/// so the program needs no changes. It does not see local variables.
/// </summary>
/// <param name="isOwn">Whether a type belongs to the program. Among other types, only delegates and collections are followed.</param>
/// <param name="limits">
/// How many items a <c>Type.field</c> may hold across all instances; 0 if it is not listed. A field of a generic type, such as your own
/// queue, is reported under the field that refers to it, and a captured variable under its method.
/// </param>
public sealed class RetainedItems(Func<Type, bool> isOwn, IReadOnlyDictionary<string, int> limits)
{
    /// <summary>The name for the callbacks that are registered with all cancellation tokens.</summary>
    public const string Registrations = "CancellationToken.Register";

    private const BindingFlags DeclaredFields =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly Dictionary<Type, (FieldInfo Field, string? Name)[]> _fields = [];

    /// <summary>The number of items in each field that exceeds its limit. Call it between steps of the process.</summary>
    public SortedDictionary<string, int> Of(Incarnation process)
    {
        ArgumentNullException.ThrowIfNull(process);
        var found = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        var pending = new Queue<(object? Value, string Owner)>(process.Ledger.Snapshot().Select(static task => (task.Body, task.Name)));
        while (pending.TryDequeue(out (object? Value, string Owner) next))
        {
            if (next.Value is not (null or string) && seen.Add(next.Value))
            {
                Visit(next.Value, next.Owner, pending, found);
            }
        }

        return new(found.Where(field => field.Value > limits.GetValueOrDefault(field.Key)).ToDictionary(), StringComparer.Ordinal);
    }

    private void Visit(object value, string owner, Queue<(object?, string)> pending, SortedDictionary<string, int> found)
    {
        Type type = value.GetType();
        if (value is Delegate function)
        {
            pending.Enqueue((function.Target, $"{OuterOf(function.Method.DeclaringType)}.{Plain(function.Method.Name)}"));
        }
        else if (value is CancellationTokenSource source)
        {
            found[Registrations] = found.GetValueOrDefault(Registrations) + CountCallbacks(source);
        }
        else if (!type.IsArray && (isOwn(type) || IsContainer(type)))
        {
            foreach ((FieldInfo field, string? name) in FieldsOf(type))
            {
                pending.Enqueue((field.GetValue(value), name ?? owner));
            }
        }
        else if (type is { IsGenericType: true, Name: "ImmutableArray`1" })
        {
            // It cannot grow, so only its items are examined. Its default value cannot be enumerated.
            foreach (object? item in Read(value, "array") as Array ?? Array.Empty<object>())
            {
                pending.Enqueue((item, owner));
            }
        }
        else if (IsGrowable(value))
        {
            foreach (object item in ((IEnumerable)value).OfType<object>())
            {
                pending.Enqueue((item, owner));
                found[owner] = found.GetValueOrDefault(owner) + 1;
            }
        }
    }

    // The runtime has no public way to count them. RetainedItemsTests notices if its fields change.
    private static int CountCallbacks(CancellationTokenSource source)
    {
        int count = 0;
        for (object? node = Read(Read(source, "_registrations"), "Callbacks"); node is not null; node = Read(node, "Next"))
        {
            count++;
        }

        return count;
    }

    private static object? Read(object? holder, string field) => holder?.GetType().GetField(field, DeclaredFields)?.GetValue(holder);

    // A scope wraps the body of each task in a closure.
    private static bool IsContainer(Type type) => type == typeof(CancellationToken) || type.DeclaringType == typeof(TaskScope)
        || type.Name.StartsWith("KeyValuePair`", StringComparison.Ordinal) || type.Name.StartsWith("ValueTuple`", StringComparison.Ordinal);

    // An array of value types is a buffer, and there is no way to know which elements are in use.
    private static bool IsGrowable(object value) => value is Array
        ? !value.GetType().GetElementType()!.IsValueType
        : value is IEnumerable && value.GetType() is { IsValueType: false, Namespace: "System.Collections.Generic" };

    private (FieldInfo Field, string? Name)[] FieldsOf(Type type)
    {
        if (!_fields.TryGetValue(type, out (FieldInfo, string?)[]? fields))
        {
            var declared = new List<FieldInfo>();
            for (Type? level = type; level is not null; level = level.BaseType)
            {
                declared.AddRange(level.GetFields(DeclaredFields).Where(static field => MayRefer(field.FieldType)));
            }

            _fields[type] = fields = [.. declared.OrderBy(static field => field.Name, StringComparer.Ordinal).Select(Named)];
        }

        return fields;
    }

    private static bool MayRefer(Type type) => !type.IsPrimitive && !type.IsEnum && !type.IsPointer && type != typeof(string);

    // The compiler names the field of a property or of a constructor's parameter <Name>suffix, and the class of a closure <>suffix.
    private static (FieldInfo Field, string? Name) Named(FieldInfo field) =>
        (field, field.DeclaringType is { IsGenericType: false, Name: [not '<', ..] } type
            ? $"{type.Name}.{Plain(field.Name)}"
            : null);

    private static string Plain(string name) => name.TrimStart('<').Split('>')[0];

    private static string? OuterOf(Type? type) => type is { Name: ['<', ..] } ? OuterOf(type.DeclaringType) : type?.Name;
}
