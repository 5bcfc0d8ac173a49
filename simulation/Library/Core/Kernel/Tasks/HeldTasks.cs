using System.Reflection;

namespace SimGraph.Simulation.Kernel.Tasks;

/// <summary>
/// Finds the tasks that async methods keep for later, in their variables or in the objects that those refer to. The runtime announces the
/// task of <c>ValueTask.AsTask</c> only when it is awaited.
/// </summary>
internal static class HeldTasks
{
    private const int DepthMax = 5;
    private const int ObjectsMax = 10_000;

    /// <summary>Returns the nearest tasks first.</summary>
    /// <param name="methods">The tasks of the async methods.</param>
    public static IEnumerable<Task> In(IEnumerable<Task> methods)
    {
        var seen = new HashSet<object>(ReferenceEqualityComparer.Instance);
        IEnumerable<object?> next = methods.SelectMany(TaskInternals.VariablesOf);
        for (int depth = 0; depth < DepthMax; depth++)
        {
            List<object> level = [.. next.OfType<object>().Where(seen.Add).Take(ObjectsMax)];
            next = level.SelectMany(ReferencesOf);
            foreach (Task task in level.OfType<Task>())
            {
                yield return task;
            }
        }
    }

    private static IEnumerable<object?> ReferencesOf(object owner) => owner switch
    {
        object?[] items => items,
        Task or MemberInfo or Array => [],
        _ when owner.GetType().IsPrimitive || owner.GetType().Assembly == typeof(World).Assembly => [],
        _ => References.PartsOf(owner),
    };
}
