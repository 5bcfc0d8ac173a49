using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Interception.Races.Events;
using SimGraph.Simulation.Kernel;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Reports plain accesses to the race detector, each with its <see cref="AccessSite"/> unless it is declared harmless.</summary>
/// <param name="module">The module to change.</param>
/// <param name="hook">Creates the code.</param>
/// <param name="resolve">Returns null for a field of a missing assembly.</param>
internal sealed class AccessPoints(ModuleDefinition module, MemoryHook hook, Func<FieldReference, FieldDefinition?> resolve)
{
    private readonly AccessLabels _labels = new();
    private CounterUpdates? _updates;
    private int _characters;

    public bool IsOfTests { get; set; } = module.AssemblyReferences.Any(static used => TestFrameworks.MarksTests(used.Name));

    /// <summary>Whether a test also reports the arrays and the objects of its own classes that it creates.</summary>
    public bool ReportsAllCreations { get; init; }

    /// <summary>Work items on one thread share its thread-local objects without synchronization, also those of packages.</summary>
    public IEnumerable<Insertion> PlanThreadLocals(MethodDefinition method) => method.Body.Instructions
        .Where(one => one.OpCode.Code is Code.Ldsfld or Code.Ldsflda or Code.Stsfld
            ? resolve((FieldReference)one.Operand) is { FieldType.IsPrimitive: false } field && CodeFacts.IsThreadStatic(field)
            : one is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference { DeclaringType.Name: "ThreadLocal`1" } })
        .Select(one => new Insertion(one, hook.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.UseThreadLocal)));

    public IEnumerable<Insertion> Plan(MethodDefinition method)
    {
        if (CodeFacts.IsGenerated(method.DeclaringType) || IsOfRegex(method.DeclaringType)
            || method.Name is ".cctor" or "Finalize")
        {
            yield break;
        }

        // The first method is planned before any is changed.
        _updates ??= new CounterUpdates(module);
        Point[] points = [.. method.Body.Instructions.SelectMany(PointsAt)];
        Instruction[] named = HarmlessRaces.Covers(method) ? [] : Array.ConvertAll(points, static point => point.Named);
        Dictionary<Instruction, string> labels = _labels.Of(method, named);
        foreach (Point point in points)
        {
            string? site = named is [] ? null : SiteOf(point, labels.GetValueOrDefault(point.Named), method);
            yield return point.Buffers?.Report(point.Access, hook, site) ?? new Insertion(point.Access, Report(point, site));
        }

        if (IsOfTests && method is { IsVirtual: true, HasThis: true, DeclaringType.IsValueType: false }
            && !IsStateMachine(method.DeclaringType))
        {
            yield return new Insertion(method.Body.Instructions[0], hook.Of(Instruction.Create(OpCodes.Ldarg_0), MemoryEvent.UseFake));
        }

        foreach (Instruction creation in method.Body.Instructions.Where(IsCreationByTest))
        {
            yield return new Insertion(creation, Before: [], hook.OfObject(MemoryEvent.CreateInTest));
        }

        foreach (Instruction load in method.Body.Instructions.Where(static one => one.OpCode.Code is Code.Ldfld or Code.Ldsfld))
        {
            if (resolve((FieldReference)load.Operand) is { } field && IsReference(field.FieldType) && HarmlessRaces.Covers(field))
            {
                yield return new Insertion(load, [], hook.OfObject(MemoryEvent.Exempt));
            }
        }
    }

    /// <summary>Plans points that the detector ignores: where a loop over a collection has begun, and at arrays with dimensions.</summary>
    public IEnumerable<Insertion> PlanFinePoints(MethodDefinition method)
    {
        Instruction[] calls = method.Name == ".cctor" ? [] : [.. method.Body.Instructions.Where(static one =>
            one is { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called } && CodeInsertion.StartOf(one) == one
            && (called.DeclaringType.IsArray || (called.Name == "GetEnumerator" && FrameworkCalls.MayUseObjectsOf(called.DeclaringType))))];
        foreach ((Instruction call, string label) in _labels.Of(method, calls))
        {
            var called = (MethodReference)call.Operand;
            string text = called.DeclaringType.IsArray ? "used an array element" : "read the first item";
            string? site = SiteOf(new(call, MemoryEvent.FinePoint, call), $"{text} at {label.Split(" at ", 2)[1]}", method);
            yield return called.DeclaringType.IsArray ? new(call, hook.AtFirstArgument(called, hook.OfObject(MemoryEvent.FinePoint, site)))
                : new Insertion(call, Before: [], hook.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.FinePoint, site));
        }
    }

    // Names a lambda or a state machine after its source method, so that the name survives unrelated edits.
    public static string NameOf(IMemberDefinition member)
    {
        TypeDefinition type = member.DeclaringType;
        string name = member is MethodDefinition && IsStateMachine(type) ? type.Name : member.Name;
        while (type is { Name: ['<', ..], DeclaringType: { } outer })
        {
            type = outer;
        }

        return $"{type.FullName.Replace('/', '.')}.{(name.StartsWith('<') ? name.TrimStart('<', '>').Split('>')[0] : name)}";
    }

    // The framework passes the state of a generated regular expression between threads, in code without order points.
    private static bool IsOfRegex(TypeDefinition type) =>
        type.FullName.StartsWith("System.Text.RegularExpressions.Generated.", StringComparison.Ordinal);

    private static bool IsStateMachine(TypeDefinition type) => type.Name.Contains(">d", StringComparison.Ordinal);

    private static bool IsReference(TypeReference type) => !type.IsValueType && type.MetadataType
        is MetadataType.Class or MetadataType.Object or MetadataType.Array or MetadataType.GenericInstance;

    // A struct around one reference, such as ImmutableArray<T>, is stored atomically too.
    private static bool HoldsOneReference(TypeReference type)
    {
        if (type is { IsValueType: true, IsPrimitive: false })
        {
            FieldDefinition[] fields = [.. StackTypes.Resolve(type.Resolve)?.Fields.Where(static one => !one.IsStatic) ?? []];
            return fields is [var only] && IsReference(only.FieldType);
        }

        return IsReference(type) || type.MetadataType == MetadataType.String;
    }

    // A constant is not new, and neither is the value of a field or an element.
    private static bool MayStoreNewObject(Instruction store, FieldReference field)
    {
        bool storesOldValue = store.Previous switch
        {
            { OpCode.Code: Code.Ldnull or Code.Ldstr or Code.Ldelem_Ref } => true,

            // The fields of closures and state machines are local variables.
            { OpCode.Code: Code.Ldfld or Code.Ldsfld, Operand: FieldReference source } => !source.DeclaringType.Name.StartsWith('<'),
            _ => false,
        };
        return store.OpCode.Code is Code.Stfld or Code.Stsfld && !storesOldValue
            && HoldsOneReference(StackTypes.Close(field.FieldType, field));
    }

    private static bool EntersLock(Instruction call) => call.Operand is MethodReference
    {
        Name: "Enter" or "EnterScope", DeclaringType: { Namespace: "System.Threading", Name: nameof(Monitor) or nameof(Lock) },
    };

    // The classes of the test itself, such as its fixture, also keep the singletons of the application.
    private bool IsCreationByTest(Instruction creation) => IsOfTests && creation switch
    {
        { OpCode.Code: Code.Newobj, Operand: MethodReference { DeclaringType.IsArray: true } } => ReportsAllCreations,
        { OpCode.Code: Code.Newobj, Operand: MethodReference { DeclaringType: { Namespace: not "System" } type } } =>
            (ReportsAllCreations || type.Scope != module) && !StackTypes.IsStruct(type),
        _ => ReportsAllCreations && creation.OpCode.Code == Code.Newarr,
    };

    private IEnumerable<Point> PointsAt(Instruction access)
    {
        // The first point runs last, just before the call. So no other thread runs between the copy of a buffer and the call.
        if (BufferArguments.Of(access) is { } buffers)
        {
            yield return new Point(access, MemoryEvent.PassArray, Named: access) { Buffers = buffers };
        }

        if (DeferredViews.IsCreatedBeforeLock(access))
        {
            yield break;
        }

        if (KindOf(access) is { } kind)
        {
            yield return new Point(access, kind, Named: access);
        }

        if (_updates!.At(access) is { } update)
        {
            yield return new Point(access, update.Kind, update.Named);
        }

        foreach ((int parameter, MemoryEvent use, string? key) in FrameworkCalls.UsesOf(access))
        {
            yield return new Point(access, use, Named: access, parameter) { Key = key };
        }
    }

    private string? SiteOf(Point point, string? label, MethodDefinition method)
    {
        Instruction access = point.Named;
        FieldDefinition? field = access.Operand is FieldReference reference ? resolve(reference) : null;
        if (field is not null && HarmlessRaces.Covers(field))
        {
            return null;
        }

        // The detector reports the gap when it meets such an access, so a cached assembly has it too.
        if (_labels.IsFull || _characters >= CheckLimits.SiteCharacters.Max)
        {
            return AccessSite.Unnamed;
        }

        if (label is null)
        {
            return null;
        }

        string? target = field is null ? null : NameOf(field);
        string site = AccessSite.Of(label, NameOf(method), target, LazyInitialization.Is(access), IsOfTests, point.Key);
        _characters += site.Length;
        return IsOfTests && Updates.BeginAt(access) ? AccessSite.AsStartOfUpdate(site) : site;
    }

    private Instruction[] Report(Point point, string? site)
    {
        (Instruction access, MemoryEvent kind) = (point.Access, point.Kind);
        TypeReference[] stored = StackTypes.StoredBy(access, module.TypeSystem) is { } value ? [value] : [];
        return access switch
        {
            { Operand: FieldReference field } when kind != MemoryEvent.Update && MayStoreNewObject(access, field) =>
                [.. ReportNewObject(StackTypes.Close(field.FieldType, field)), .. hook.OfField(access, kind, site)],
            { Operand: FieldReference } => hook.OfField(access, kind, site),
            { Operand: MethodReference called } when point.Parameter is { } parameter =>
                hook.AtArgument(called, parameter, hook.OfObject(kind, site)),
            { Operand: MethodReference called } => hook.AtFirstArgument(called, hook.OfObject(kind, site)),
            { OpCode.Code: >= Code.Ldelem_I1 and <= Code.Stelem_Any } => hook.Below(stored, hook.OfElement(kind, site)),
            _ => hook.Below(stored, hook.OfAddress(kind, site)),
        };
    }

    // The detector ignores the event if its object is null. A struct is no object, so a constant stands for it.
    private Instruction[] ReportNewObject(TypeReference stored) => stored.IsValueType
        ? hook.Of(Instruction.Create(OpCodes.Ldstr, string.Empty), MemoryEvent.StoreNewObject)
        : hook.OfObject(MemoryEvent.StoreNewObject);

    private MemoryEvent? KindOf(Instruction access) => access.OpCode.Code switch
    {
        _ when CodeInsertion.StartOf(access) != access => null,
        Code.Call or Code.Callvirt when EntersLock(access) => MemoryEvent.RequestLock,
        >= Code.Ldfld and <= Code.Stsfld => KindOf(access, (FieldReference)access.Operand),
        Code.Ldelem_Ref or Code.Ldind_Ref => MemoryEvent.ReadReference,
        Code.Ldobj => MemoryEvent.Read,
        Code.Stelem_Ref or Code.Stind_Ref => MemoryEvent.WriteReference,
        (>= Code.Ldelem_I1 and <= Code.Ldelem_R8) or Code.Ldelem_Any or (>= Code.Ldind_I1 and <= Code.Ldind_R8) => MemoryEvent.Read,
        (>= Code.Stelem_I and <= Code.Stelem_R8) or Code.Stelem_Any or (>= Code.Stind_I1 and <= Code.Stind_R8) or Code.Stobj =>
            MemoryEvent.Write,
        _ => null,
    };

    private MemoryEvent? KindOf(Instruction access, FieldReference reference)
    {
        if (resolve(reference) is not { IsInitOnly: false, DeclaringType: var owner } field || IsStateMachine(owner)
            || field.Name.StartsWith("<>", StringComparison.Ordinal)
            || (field.IsStatic && (owner.Name.StartsWith('<') || CodeFacts.IsThreadStatic(field))))
        {
            return null;
        }

        bool isReference = IsReference(field.FieldType) || field.FieldType.IsGenericParameter;
        return access switch
        {
            { OpCode.Code: Code.Ldfld or Code.Ldsfld } => isReference ? MemoryEvent.ReadReference : MemoryEvent.Read,
            { OpCode.Code: Code.Stfld or Code.Stsfld } => isReference ? MemoryEvent.WriteReference : MemoryEvent.Write,
            { Next.OpCode.Code: Code.Initobj } => MemoryEvent.Write,

            // OrderPoints skips the structs of the namespace System, but a program changes the fields of a tuple in place.
            _ when !owner.IsValueType && field.FieldType.Name.StartsWith(nameof(ValueTuple), StringComparison.Ordinal) =>
                MemoryEvent.TakeAddress,

            // A call on an immutable value, such as HasValue.
            { Next.Operand: MethodReference { HasThis: true, HasParameters: false, DeclaringType.Namespace: "System" } } =>
                MemoryEvent.Read,

            // Such a value is passed by reference.
            _ when !owner.IsValueType && field.FieldType is { Namespace: "System", IsValueType: true, IsPrimitive: false } =>
                MemoryEvent.TakeAddress,
            _ => null,
        };
    }

    /// <summary>An event before an instruction, with the label of <c>Named</c>. For a call, it may concern an argument.</summary>
    private sealed record Point(Instruction Access, MemoryEvent Kind, Instruction Named, int? Parameter = null)
    {
        /// <summary>Names the called method for the detector.</summary>
        public string? Key { get; init; }

        /// <summary>Creates the code instead, if the point stands for the buffers of a call.</summary>
        public BufferArguments? Buffers { get; init; }
    }
}
