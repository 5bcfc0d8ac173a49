using System.Reflection;
using SimGraph.Rules.Hooks;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.Simulation.Interception.Races.Detection;

/// <summary>Finds what a method does with an object of a loaded type. The plans outlive a run, as the types do.</summary>
internal sealed class CallPlans(FrameworkEffects effects)
{
    // The state of these objects is in native code or in a package, so the analysis cannot see it. Each of their methods changes it.
    private static readonly string[] Opaque =
    [
        DataHooks.Context.Type, "System.Security.Cryptography.HashAlgorithm", "System.Security.Cryptography.IncrementalHash",
        "System.Security.Cryptography.UniversalCryptoTransform",
    ];

    private readonly Dictionary<nint, Dictionary<string, CallPlan>.AlternateLookup<ReadOnlySpan<char>>> _plans = [];

    /// <summary>Returns null until <see cref="Add"/> has made the plan.</summary>
    public CallPlan? Find(object subject, ReadOnlySpan<char> key) =>
        _plans.TryGetValue(subject.GetType().TypeHandle.Value, out Dictionary<string, CallPlan>.AlternateLookup<ReadOnlySpan<char>> ofType)
        && ofType.TryGetValue(key, out CallPlan? plan) ? plan : null;

    /// <summary>Call it outside the simulation: it reads files, and a program must not notice the caches of reflection.</summary>
    public CallPlan Add(object subject, string key)
    {
        Type type = subject.GetType();
        _plans.TryAdd(type.TypeHandle.Value, new Dictionary<string, CallPlan>().GetAlternateLookup<ReadOnlySpan<char>>());
        return _plans[type.TypeHandle.Value].Dictionary[key] = Create(subject, type, key);
    }

    // A LINQ query reads its source only when it is enumerated, and a DbSet stands for its context.
    private static FieldInfo? SourceOf(Type type)
    {
        Predicate<FieldInfo>? isSource = type.Namespace == "System.Linq"
            ? static field => field.Name.EndsWith("_source", StringComparison.Ordinal)
            : type.Name == DataHooks.SetContext.ShortType ? static field => field.FieldType.Name == DataHooks.SetContext.FieldType : null;
        return isSource is null ? null
            : Array.FindAll(type.GetFields(Members.OfInstance), isSource).MinBy(static field => field.MetadataToken);
    }

    private static string NameOf(Type type) => type.DeclaringType is { } outer ? $"{NameOf(outer)}/{type.Name}"
        : type.Namespace is null ? type.Name : $"{type.Namespace}.{type.Name}";

    /// <summary>Returns null if the code reaches a field only after a cast, or if a type argument has made it a struct.</summary>
    private static FieldInfo[]? FieldsOf(Type type, string path)
    {
        List<FieldInfo> fields = [];
        foreach (string name in FieldPath.FieldsOf(path))
        {
            FieldInfo? field = null;
            for (Type? owner = type; owner is not null && field is null; owner = owner.BaseType)
            {
                field = owner.GetField(name, Members.OfInstance | BindingFlags.DeclaredOnly);
            }

            if (field is not { FieldType: { IsValueType: false, IsPointer: false, IsFunctionPointer: false } })
            {
                return null;
            }

            fields.Add(field);
            type = field.FieldType;
        }

        return [.. fields];
    }

    private CallPlan Create(object subject, Type type, string key)
    {
        if (SourceOf(type) is { } source)
        {
            return new CallPlan(ObjectUse.None, ([source], MethodKey.Enumerate));
        }

        if (key.Split(MethodKey.Separator) is [var assembly, var extensions, var method])
        {
            return Bind(type, effects.Of(assembly, extensions, overridden: []), method);
        }

        string member = key.TrimStart(MethodKey.OfBase);
        (Type framework, string[] overridden) = Split(type);
        if (Array.Exists(Opaque, name => Members.Is(subject, name) && (framework == type || name == DataHooks.Context.Type)))
        {
            // The rewriter has already decided which calls on a context write.
            return Members.Is(subject, DataHooks.Context.Type) ? new CallPlan(ObjectUse.Read)
                : MethodKey.IsGetter(member) || member == "ToString/0" ? CallPlan.None : new CallPlan(ObjectUse.Write);
        }

        // The program's own methods report their accesses themselves.
        if (framework == typeof(object) || framework.IsArray || (member == key && overridden.Contains(MethodKey.NameOf(member))))
        {
            return CallPlan.None;
        }

        return Bind(type, effects.Of(framework.Assembly.GetName().Name!, NameOf(framework), overridden), member);
    }

    private static CallPlan Bind(Type type, MemberUse[] table, string key)
    {
        if (Array.Find(table, use => use.Key == key) is not { } found)
        {
            return CallPlan.None;
        }

        List<(FieldInfo[], string)> calls = [];
        foreach ((string path, string inner) in found.Calls)
        {
            if (FieldsOf(type, path) is { } fields)
            {
                calls.Add((fields, inner));
            }
        }

        return new CallPlan(found.Use, [.. calls]) { IsGetter = MethodKey.IsGetter(key) };
    }

    /// <summary>Returns the nearest base class that belongs to the framework, and the names of its subclasses' virtual methods.</summary>
    private (Type Framework, string[] Overridden) Split(Type type)
    {
        List<Type> derived = [];
        while (type.BaseType is { } parent && !effects.Contains(type.Assembly.GetName().Name!))
        {
            derived.Add(type);
            type = parent;
        }

        if (type == typeof(object) || derived is [])
        {
            return (type, []);
        }

        // Reading the parameters could fail, because the type of one may be in an assembly that is missing.
        IEnumerable<string> names = derived.SelectMany(static one => one.GetMethods(Members.OfInstance | BindingFlags.DeclaredOnly))
            .Where(static method => method.IsVirtual).Select(static method => MethodKey.NameOf(method.Name));
        return (type, [.. names.Distinct().Order(StringComparer.Ordinal)]);
    }
}
