// A class is not thread-safe if one of its methods changes it outside of a lock (see EffectKind.Change). The fields that such methods
// change are its state. A method then writes the object if it stores into the state, and reads it if it loads from the state. For List<T>,
// Add increments _size, so Clear writes and Count reads. A class that only has flags, settings and caches has no state.
//
// Calls on the object itself and static calls are followed at once. A call on an inner object is left to the race detector, which knows the
// type and the identity of that object: Collection<T>.Add is "Add/1 on the field items".
// A list of unsafe types would miss subclasses and wrappers. Instrumenting the framework's own accesses would cost its precompiled code,
// and would report the races that it intends. If the analysis cannot decide, a class counts as thread-safe, because two calls at once
// would otherwise be reported as an error.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>Derives from the code of a class of the framework what each of its methods does with an instance.</summary>
/// <param name="type">For a static class, the result is about the first arguments of its methods.</param>
/// <param name="overridden">The names of the methods that a subclass outside the framework replaces. Their effects are unknown.</param>
internal sealed class TypeAnalysis(TypeDefinition type, IReadOnlyCollection<string> overridden)
{
    // A method uses its own fields within a few calls. Without these bounds, the analysis would read whole compilers and serializers.
    private const int CallDepth = 10;
    private const int CalleesOfEntry = 300;

    private readonly MethodDefinition[] _methods = [.. WithBases(type).SelectMany(static one => one.Methods)];
    private readonly Dictionary<(MethodDefinition, string Arguments), MethodSummary> _summaries = [];
    private readonly Dictionary<TypeDefinition, MemberUse[]> _innerUses = [];
    private bool _isOfInnerObject;
    private int _depth;
    private int _calleesLeft;
    private bool _hasLock;

    /// <summary>Returns the methods that use the object or an inner one. Overloads with one key are joined.</summary>
    public IEnumerable<MemberUse> Run()
    {
        (MethodDefinition Method, MethodSummary Summary)[] entries =
        [
            .. from method in _methods
               where IsEntry(method)
               let summary = SummarizeEntry(method)
               where !summary.Has(EffectKind.Synchronize)
               select (method, summary),
        ];

        // An inner object that is created on demand does not exist before the first call. Its owner stands for it.
        HashSet<string> created = [.. entries.SelectMany(static one => PathsOf(one.Summary, EffectKind.Initialize))];
        HashSet<MethodEffect> lazy =
        [
            .. entries.SelectMany(static one => one.Summary.Effects).Distinct()
                .Where(effect => effect.Kind == EffectKind.ChangeInner && created.Contains(effect.Path) && WritesInner(effect)),
        ];

        // The callers of a private method may hold a lock, and what a getter changes is a cache.
        HashSet<string> state =
        [
            .. entries.Where(static one => (!one.Method.IsPrivate || one.Method.IsVirtual) && !one.Method.IsGetter)
                .SelectMany(one => ChangedRoots(one.Summary, lazy)),
        ];

        // A class with a lock of its own is written for several threads, and what it does outside that lock is intended.
        if (_hasLock)
        {
            state.Clear();
        }

        // A volatile read of the state shows that the class expects readers beside its one writer, as Hashtable does.
        bool allowsReaders = entries.SelectMany(static one => PathsOf(one.Summary, EffectKind.ReadVolatile)).Any(state.Contains);
        IEnumerable<MemberUse> methods = entries.Select(one => UseOf(one.Method, one.Summary, state, lazy, allowsReaders))
            .GroupBy(static use => use.Key, static (_, overloads) => overloads.Aggregate(static (all, one) => all.Or(one)));
        IEnumerable<MemberUse> fields = state.Where(_ => !allowsReaders)
            .Select(static root => new MemberUse(root.TrimEnd('&'), ObjectUse.Read, []));
        return methods.Where(static use => use.Use != ObjectUse.None || use.Calls.Length > 0).Concat(fields);
    }

    private static IEnumerable<TypeDefinition> WithBases(TypeDefinition? type) =>
        type is null ? [] : [type, .. WithBases(type.BaseType?.Resolve())];

    private static Value[] ArgumentsOf(MethodDefinition method)
    {
        Value[] given = [.. method.Parameters.Select(static _ => new Value(IsFromCaller: true))];
        return method.IsStatic ? [new Value(FieldPath.Extended), .. given[1..]] : [new Value(FieldPath.Self), .. given];
    }

    private static IEnumerable<string> PathsOf(MethodSummary summary, EffectKind kind) =>
        summary.Effects.Where(effect => effect.Kind == kind).Select(static effect => effect.Path);

    private static IEnumerable<string> ChangedRoots(MethodSummary summary, HashSet<MethodEffect> lazy) =>
        summary.Effects.Where(effect => effect.Kind == EffectKind.Change || lazy.Contains(effect))
            .Select(static effect => FieldPath.RootOf(effect.Path)).Where(static root => root != FieldPath.Extended);

    private static MemberUse UseOf(
        MethodDefinition method, MethodSummary summary, HashSet<string> state, HashSet<MethodEffect> lazy, bool allowsReaders)
    {
        string key = MemberKeys.Of(method);

        // Closing an object is a common way to end its use by other threads.
        bool closes = method.Name is nameof(IDisposable.Dispose) or nameof(IAsyncDisposable.DisposeAsync) or nameof(Stream.Close);
        bool storesState = PathsOf(summary, EffectKind.Store).Any(path => state.Contains(path.TrimEnd('*', '/')));
        bool writes = ChangedRoots(summary, lazy).Any(state.Contains) || (storesState && !closes);
        bool reads = !closes && !allowsReaders && PathsOf(summary, EffectKind.Read).Any(state.Contains);
        bool counts = !MethodKey.IsGetter(key) && !ReplacesElement(method);
        ObjectUse use = writes && counts ? ObjectUse.Write : reads ? ObjectUse.Read : ObjectUse.None;
        IEnumerable<MethodEffect> calls = summary.Effects.Where(static effect => effect.Kind == EffectKind.Call);
        return new MemberUse(key, use, [.. calls.Select(static call => (call.Path, call.Member))]);
    }

    // Threads may replace different elements of a list, as in Parallel.For. They lose only an increment of its version.
    private static bool ReplacesElement(MethodDefinition method) =>
        MemberKeys.Of(method) == "set_Item/2" && method.Parameters[0].ParameterType.MetadataType == MetadataType.Int32
        && method.DeclaringType.Interfaces.Any(static one => one.InterfaceType.Name == nameof(System.Collections.IList));

    // A method that changes a number of its object atomically follows a lock-free protocol, so none of its effects count. An atomic store
    // of a reference only publishes an object.
    private static MethodSummary OfThreading(MethodReference called, Value[] arguments)
    {
        bool isProtocol = called.DeclaringType.Name == nameof(Interlocked) && arguments is [{ Path: { } target }, ..]
            && (target.EndsWith('&') || called.ReturnType.IsPrimitive) && FieldPath.RootOf(target) is FieldPath.Extended or [.., '&'];
        if (isProtocol)
        {
            return new MethodSummary([new MethodEffect(EffectKind.Synchronize)], default);
        }

        if (called is { DeclaringType.Name: nameof(Interlocked), Name: nameof(Interlocked.CompareExchange) }
            && arguments[0].Path is { } field)
        {
            return new MethodSummary([new MethodEffect(EffectKind.Store, field)], default);
        }

        if (called.DeclaringType.Name is nameof(Monitor) or nameof(Lock) && arguments is [{ Path: { } gate }, ..]
            && FieldPath.RootOf(gate) == gate)
        {
            return new MethodSummary([new MethodEffect(EffectKind.Lock)], default);
        }

        bool readsVolatile = called is { DeclaringType.Name: nameof(Volatile), Name: nameof(Volatile.Read) };
        return readsVolatile && arguments[0].Path is { } path
            ? new([new MethodEffect(EffectKind.ReadVolatile, FieldPath.RootOf(path))], default) : MethodSummary.None;
    }

    // A method has one summary for each list of arguments, so only constants of type bool are kept.
    private static Value[] WithFlagsOnly(Value[] arguments, MethodDefinition method)
    {
        int receivers = arguments.Length - method.Parameters.Count;
        bool IsFlag(int index) =>
            index >= receivers && method.Parameters[index - receivers].ParameterType.MetadataType == MetadataType.Boolean;
        return [.. arguments.Select((value, index) => IsFlag(index) ? value : value with { IsTrue = null })];
    }

    private static bool HaveSameParameters(MethodReference one, MethodReference other) =>
        one.Parameters.Zip(other.Parameters).All(static pair => pair.First.ParameterType.Name == pair.Second.ParameterType.Name
            || pair.Second.ParameterType.ContainsGenericParameter);

    // The class of the inner object may be thread-safe although the method changes something, as Socket is.
    private bool WritesInner(MethodEffect call)
    {
        if (_isOfInnerObject)
        {
            return true;
        }

        if (!_innerUses.TryGetValue(call.Inner!, out MemberUse[]? uses))
        {
            _innerUses[call.Inner!] = uses = [.. new TypeAnalysis(call.Inner!, overridden: []) { _isOfInnerObject = true }.Run()];
        }

        return Array.Exists(uses, use => use.Key == call.Member && use.Use == ObjectUse.Write);
    }

    private bool IsEntry(MethodDefinition method)
    {
        if (method.IsConstructor || !method.HasBody)
        {
            return false;
        }

        if (type is { IsAbstract: true, IsSealed: true })
        {
            return method is { IsStatic: true, IsPublic: true, HasParameters: true };
        }

        return !method.IsStatic && (!method.IsVirtual || OverrideOf(method) == method);
    }

    private MethodDefinition? OverrideOf(MethodReference called)
    {
        bool isOfInterface = called.DeclaringType.Resolve().IsInterface;
        return Array.Find(_methods, method => method.IsVirtual && method.Parameters.Count == called.Parameters.Count
            && (method.Name == called.Name || (isOfInterface && MemberKeys.Of(method) == MemberKeys.Of(called)))
            && HaveSameParameters(method, called));
    }

    private MethodSummary SummarizeEntry(MethodDefinition method)
    {
        _calleesLeft = CalleesOfEntry;
        MethodSummary summary = Summarize(method, ArgumentsOf(method));
        _hasLock |= summary.Has(EffectKind.Lock);
        return summary;
    }

    private MethodSummary Summarize(MethodDefinition? method, Value[] arguments)
    {
        if (method is not { HasBody: true, IsSynchronized: false } || _depth == CallDepth || _calleesLeft == 0)
        {
            return MethodSummary.None;
        }

        // The path of the object itself is empty, and would be printed like null.
        IEnumerable<string> texts = arguments.Select(static one => $"{one} {one.Path is null} {one.Source is null}");
        (MethodDefinition, string) key = (method, string.Join(' ', texts));
        if (!_summaries.TryAdd(key, MethodSummary.None))
        {
            return _summaries[key];
        }

        _calleesLeft--;
        _depth++;
        _summaries[key] = new MethodFlow(method, arguments, OfCall).Run();
        _depth--;
        return _summaries[key];
    }

    private MethodSummary OfCall(Instruction call, Value[] arguments)
    {
        var called = (MethodReference)call.Operand;
        if (GuardedEffects.IsOfThreading(called))
        {
            return OfThreading(called, arguments);
        }

        if (called.DeclaringType.IsArray || Array.TrueForAll(arguments, static one => one.Path is null)
            || called.Resolve() is not { } target)
        {
            return MethodSummary.None;
        }

        arguments = WithFlagsOnly(arguments, target);
        bool isVirtual = call.OpCode.Code == Code.Callvirt && target is { IsVirtual: true, IsFinal: false };
        string? receiver = called.HasThis ? arguments[0].Path : null;
        if (receiver == FieldPath.Self && isVirtual)
        {
            return overridden.Contains(called.Name) ? MethodSummary.None : Summarize(OverrideOf(target), arguments);
        }

        if (receiver is not null && FieldPath.IsInnerObject(receiver))
        {
            return OfInnerCall(receiver, target, isVirtual, arguments);
        }

        // The type of an element or a node is not known, and it may be one of the program's.
        return receiver is not null && isVirtual ? MethodSummary.None : Summarize(target, arguments);
    }

    private MethodSummary OfInnerCall(string inner, MethodDefinition target, bool isVirtual, Value[] arguments)
    {
        // The method is analyzed as one of the inner object, so that all its callers share the summary.
        Value[] own = [new Value(FieldPath.Extended), .. arguments[1..].Select(static one => one with { Path = null, Source = null })];
        MethodSummary summary = Summarize(target, own);
        List<MethodEffect> effects =
            isVirtual || summary.Effects.Count > 0 ? [new MethodEffect(EffectKind.Call, inner, MemberKeys.Of(target))] : [];

        // An inner object that synchronizes protects only itself, unless it is a lock, such as an asynchronous one.
        if (summary.Has(EffectKind.Synchronize) && GuardedEffects.IsAcquisition(target))
        {
            effects.Add(new MethodEffect(EffectKind.Synchronize));
        }
        else if (summary.Has(EffectKind.Change) || summary.Has(EffectKind.ChangeInner))
        {
            effects.Add(new MethodEffect(EffectKind.ChangeInner, inner, MemberKeys.Of(target)) { Inner = target.DeclaringType });
        }

        return new MethodSummary(effects, isVirtual ? default : new Value(FieldPath.Rebase(summary.Result.Path, inner)));
    }
}
