using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Rules.Endpoints;
using SimGraph.WebRunner.Metadata;

namespace SimGraph.WebRunner.Observation;

/// <summary>Finds the members of a handler's arguments that binding has left at their default values.</summary>
internal static class ArgumentValues
{
    public static void AddTo(InputReceipt receipt, RouteShape shape, Func<string, object?> argumentOf)
    {
        IEnumerable<RouteInput> leaves = shape.Inputs.SelectMany(static one => one.WithDescendants()).Where(static one => !one.IsContainer);
        foreach (string member in leaves.Select(static input => input.Member).OfType<string>().Union(shape.CustomBound))
        {
            try
            {
                Add(receipt, member, argumentOf);
            }
            catch (Exception exception) when (exception is TargetInvocationException or InvalidOperationException or NotSupportedException)
            {
                // A getter may throw until its property has been set.
                receipt.Unset[member] = string.Empty;
            }
        }
    }

    private static void Add(InputReceipt receipt, string member, Func<string, object?> argumentOf)
    {
        string[] path = member.Split('.');
        object? owner = null, value = argumentOf(path[0]);
        foreach (string name in path.Skip(1))
        {
            (owner, value) = (value, ChildOf(value, name));
        }

        object? blank = owner?.GetType().GetConstructor([])?.Invoke([]);
        if (IsDefault(value) || (value is not Enum && value!.Equals(ChildOf(blank, path[^1]))))
        {
            receipt.Unset[member] = value is IConvertible ? FormattableString.Invariant($"{value}") : string.Empty;
        }
        else
        {
            receipt.Set.Add(member);
        }
    }

    private static object? ChildOf(object? owner, string name) =>
        name == RouteInput.FirstItem ? (owner as IEnumerable)?.Cast<object?>().FirstOrDefault() : Reflected.Read(owner, name);

    // The first member of an enum is a usual value, and a request can spell it in too many ways to recognize it.
    private static bool IsDefault(object? value) => value switch
    {
        null or "" or ICollection { Count: 0 } => true,
        Enum => false,
        ValueType => value.Equals(RuntimeHelpers.GetUninitializedObject(value.GetType())),
        _ => false,
    };
}
