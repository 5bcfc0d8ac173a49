using System.Reflection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Time;

/// <summary>Finds the timers that a library keeps for its whole process, such as the one that prunes a pool of connections.</summary>
internal static class StaticTimers
{
    /// <summary>Whether a static field of an assembly leads to a timer, through its own objects and the collections of .NET.</summary>
    public static bool IsKept(StaticFields fields, Assembly assembly, object timer)
    {
        using var real = new RealScope();
        HashSet<object> seen = new(ReferenceEqualityComparer.Instance);
        var next = new Stack<object?>(fields.ValuesIn(assembly));
        while (!seen.Contains(timer) && next.TryPop(out object? value))
        {
            if (value is not null && (value == timer || IsFollowed(value.GetType(), assembly)) && seen.Add(value))
            {
                PartsOf(value).ToList().ForEach(next.Push);
            }
        }

        return seen.Contains(timer);
    }

    // A delegate or a task may lead to any object of the program.
    private static bool IsFollowed(Type type, Assembly assembly) => !(type.GetElementType() ?? type).IsPrimitive
        && !type.IsAssignableTo(typeof(Delegate))
        && (type.IsArray || type.Assembly == assembly || type.Name is nameof(Timer) or "TimerHolder"
            || type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) is true);

    private static IEnumerable<object?> PartsOf(object value)
    {
        IEnumerable<object?> parts = (value as Array)?.Cast<object?>() ?? [];
        for (Type? type = value.GetType(); type is not null; type = type.BaseType)
        {
            parts = parts.Concat(type.GetFields(RuntimeMembers.Any | BindingFlags.DeclaredOnly)
                .Where(static field => !field.IsStatic).Select(field => field.GetValue(value)));
        }

        return parts;
    }
}
