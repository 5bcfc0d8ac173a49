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

    /// <summary>Returns the name of the field from which all the components are nearest; null if no field keeps them all.</summary>
    public static string? Of(Incarnation process, IReadOnlyList<object> components)
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);

        // A part of a component counts where it is a handler. Other parts may be plain data in a cache.
        Dictionary<object, object?> owners = new(ReferenceEqualityComparer.Instance);
        foreach ((object part, object owner) in components.SelectMany(static one => OwnPartsOf(one).Select(part => (part, one))))
        {
            owners[part] = owners.TryGetValue(part, out object? other) && other != owner ? null : owner;
        }

        object? ComponentOf(object value) => components.FirstOrDefault(one => one == value)
            ?? (value is Delegate { Target: { } target }
                ? owners.GetValueOrDefault(RuntimeMembers.Read(target, "<>4__this") ?? target) : null);
        int? DistanceFrom(params IEnumerable<object?> roots) => References.From(roots, PartsOf).Take(ObjectsMax).Select(ComponentOf).Index()
            .Where(static one => one.Item is not null).DistinctBy(static one => one.Item, ReferenceEqualityComparer.Instance)
            .Skip(components.Count - 1).Select(static one => (int?)one.Index).FirstOrDefault();

        (string Name, object? Value)[] fields =
        [
            .. from one in (process.Intercepted as StaticFields)?.All ?? []
               select ($"{one.Field.DeclaringType}.{one.Field.Name.TrimStart('<').Split('>')[0]}", one.Value),
            .. from handlers in process.Handlers is { } own ? References.PartsOf(own).OfType<Delegate>() : []
               select ("System.AppDomain.CurrentDomain", (object?)handlers),
        ];
        return DistanceFrom(fields.Select(static one => one.Value)) is null ? null : fields
            .Select(one => (one.Name, Distance: DistanceFrom(one.Value))).Where(static one => one.Distance is not null)
            .OrderBy(static one => one.Distance).ThenBy(static one => one.Name, StringComparer.Ordinal)
            .Select(static one => one.Name).FirstOrDefault();
    }

    private static IEnumerable<object> OwnPartsOf(object component) =>
        References.From([component], static value => CodeOwners.IsOfUser(value.GetType().Assembly) ? PartsOf(value) : []);

    private static IEnumerable<object?> PartsOf(object value) => value.GetType() is var type && !Array.Exists(Ends, type.IsAssignableTo)
        && (type.IsArray || CallSites.IsOwn(type) || DotNetCode.Includes(type.Assembly)) ? References.PartsOf(value) : [];
}
