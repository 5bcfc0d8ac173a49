using System.Reflection;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel.Leaks;

/// <summary>Finds the static field that keeps objects reachable, such as an event to which each of them has subscribed.</summary>
internal static class Retainers
{
    private const int ObjectsMax = 1_000_000;

    // These lead to the whole real process, or to whatever has happened to start a thread.
    private static readonly Type[] Ends =
    [
        typeof(string), typeof(MemberInfo), typeof(Assembly), typeof(Module), typeof(Pointer), typeof(Thread), typeof(ExecutionContext),
        typeof(SynchronizationContext), typeof(System.Runtime.Loader.AssemblyLoadContext),
        RuntimeMembers.Type("System.Threading.TimerQueue"), RuntimeMembers.Type("System.Reflection.LoaderAllocator"),
    ];

    /// <summary>Returns the name of the field from which all the objects are nearest; null if no field keeps them all.</summary>
    public static string? Of(StaticFields statics, IReadOnlyList<object> objects)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        int? DistanceFrom(params IEnumerable<object?> roots) => References.From(roots, PartsOf).Take(ObjectsMax).Index()
            .Where(one => objects.Contains(one.Item, ReferenceEqualityComparer.Instance)).Skip(objects.Count - 1)
            .Select(static one => (int?)one.Index).FirstOrDefault();

        (FieldInfo Field, object? Value)[] fields = [.. statics.All];
        return DistanceFrom(fields.Select(static one => one.Value)) is null ? null : (
            from one in fields
            let distance = DistanceFrom(one.Value)
            let name = $"{one.Field.DeclaringType}.{one.Field.Name.TrimStart('<').Split('>')[0]}"
            where distance is not null
            select (distance, name)).OrderBy(static one => one.distance).ThenBy(static one => one.name, StringComparer.Ordinal)
            .Select(static one => one.name).FirstOrDefault();
    }

    private static IEnumerable<object?> PartsOf(object value) => value.GetType() is var type && !Array.Exists(Ends, type.IsAssignableTo)
        && (type.IsArray || CallSites.IsOwn(type) || DotNetCode.Includes(type.Assembly)) ? References.PartsOf(value) : [];
}
