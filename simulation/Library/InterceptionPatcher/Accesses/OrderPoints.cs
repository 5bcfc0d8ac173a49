// Tasks, channels, concurrent collections and the primitives of packages are all built from locks, volatile accesses and interlocked
// operations. Reporting those three gives the race detector the order that each of them establishes, without a model of any.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Reports the synchronization in a module to the race detector.</summary>
internal sealed class OrderPoints(ModuleDefinition module, MemoryHook hook)
{
    private const string Threading = "System.Threading";
    private const string SynchronizedWriter = "System.IO.TextWriter/SyncTextWriter";

    // Omits the thread pool, the timer queue, the console and the caches of the runtime, whose locks order unrelated work by accident.
    private static readonly string[] CoreTypes =
    [
        "System.Threading.Tasks.", "System.Collections.Concurrent.", "System.Threading.CancellationToken", "System.Threading.SemaphoreSlim",
        "System.Threading.ManualResetEventSlim", "System.Threading.SpinLock", "System.Threading.LazyInitializer", "System.Lazy",
        "System.Threading.PeriodicTimer", "System.Runtime.CompilerServices.Async", "System.Runtime.CompilerServices.PoolingAsync",
        "System.Runtime.CompilerServices.TaskAwaiter", "System.Progress", "Microsoft.Win32.SafeHandles.SafeFileHandle/",
        "System.Collections.Hashtable", "System.Collections.ArrayList/", "System.IO.Stream/SyncStream", "System.IO.TextReader/Sync",
        SynchronizedWriter,
    ];

    // All threads share the console, a Regex or a call site. Their locks pass no object of a program, and would only hide its races.
    private static readonly string[] Excluded =
    [
        "System.Console.dll", "System.Text.RegularExpressions.dll", "System.Private.Uri.dll", "System.Text.Encodings.Web.dll",
        "System.Reflection.Metadata.dll", "System.Linq.Expressions.dll",
    ];

    // References that are stored atomically, as those of events are. A plain read of one also sees the contents of its object.
    private readonly HashSet<(string Type, string Field)> _published = [];

    // See ReflectedFields. They count as volatile.
    private readonly HashSet<(string Type, string Field)> _reflected = [];
    private readonly SynchronizedStructs _structs = new();

    /// <summary>Whether the module also reports plain accesses, for which the detector needs the object of every address.</summary>
    public bool HasAccessPoints { get; init; } = true;

    /// <summary>Whether the synchronization in an assembly of the framework counts.</summary>
    public static bool Applies(string path) => !Excluded.Contains(Path.GetFileName(path));

    /// <summary>Returns false for an assembly without synchronization, which is left as it is.</summary>
    public static bool PatchFramework(ModuleDefinition module, MemoryHook memory)
    {
        bool synchronizes = module.Assembly.Name.Name == Threading || module.GetTypeReferences().Any(static type =>
            type is { Namespace: Threading, Name: "Monitor" or "Lock" or "Interlocked" or "Volatile" or "ReaderWriterLockSlim" }
                or { Namespace: Threading, Name: "SpinLock" or "LazyInitializer" }
                or { Name: "IsVolatile" or "ManualResetValueTaskSourceCore`1" or "ConditionalWeakTable`2" or "ThreadStaticAttribute" });
        return synchronizes && new OrderPoints(module, memory) { HasAccessPoints = false }.Insert(module.GetTypes(), PlanThreadCaches);

        IEnumerable<Insertion> PlanThreadCaches(MethodDefinition method) => method.Body.Instructions.Where(LoadsThreadCache)
            .Select(load => new Insertion(load, Before: [], memory.OfObject(MemoryEvent.UseThreadCache)));
    }

    public void PatchCore()
    {
        Insert(module.GetTypes()
            .Where(static type => Array.Exists(CoreTypes, start => type.FullName.StartsWith(start, StringComparison.Ordinal))));
        OnEntry($"{Threading}.EventWaitHandle", "Set", MemoryEvent.Signal);
        OnEntry($"{Threading}.Semaphore", "Release", MemoryEvent.Signal);
        OnEntry($"{Threading}.Mutex", "ReleaseMutex", MemoryEvent.Signal);
        OnEntry($"{Threading}.WaitHandle", "SignalAndWait", MemoryEvent.Signal);

        // Callbacks of a timer may overlap, like readers. Its disposal can wait for all of them, like a writer.
        const string Timer = $"{Threading}.TimerQueueTimer";
        OnEntry(Timer, "Change", MemoryEvent.Signal);
        OnEntry(Timer, "Fire", MemoryEvent.EnterAsReader);
        Array.ForEach(["Dispose", "DisposeAsync", "SignalNoCallbacksRunning"], name => OnEntry(Timer, name, MemoryEvent.Await));
        Patch(Named(Timer, "CallCallback"), method => OnReturn(method, MemoryEvent.ExitAsReader));
        Patch(
            Named("System.Runtime.InteropServices.PosixSignalRegistration", "Create"),
            method => [new(method.Body.Instructions[0], hook.Of(Instruction.Create(OpCodes.Ldnull), MemoryEvent.Signal))]);
    }

    /// <summary>Returns whether any code has changed.</summary>
    /// <param name="types">The types to change.</param>
    /// <param name="others">Plans further insertions for a method, which run before those of this class.</param>
    public bool Insert(IEnumerable<TypeDefinition> types, Func<MethodDefinition, IEnumerable<Insertion>>? others = null)
    {
        MethodDefinition[] methods = [.. types.SelectMany(static type => type.Methods).Where(static one => one.HasBody)];
        _published.UnionWith(
            from method in methods
            where HasAtomicCall(method)
            from instruction in method.Body.Instructions
            where instruction is { OpCode.Code: Code.Ldflda or Code.Ldsflda, Operand: FieldReference { FieldType.IsValueType: false } }
            select NameOf((FieldReference)instruction.Operand));
        _reflected.UnionWith(HasAccessPoints ? [] : ReflectedFields.In(methods).Select(NameOf));
        return Patch(methods, method => Plan(method).Concat(others?.Invoke(method) ?? []));
    }

    private static (string Type, string Field) NameOf(FieldReference field) => (field.DeclaringType.Name, field.Name);

    private static bool LoadsThreadCache(Instruction load) =>
        load is { OpCode.Code: Code.Ldsfld, Operand: FieldDefinition { FieldType.MetadataType: MetadataType.Class } field }
        && field.CustomAttributes.Any(static one => one.AttributeType.Name == nameof(ThreadStaticAttribute));

    private static bool HasAtomicCall(MethodDefinition method) =>
        method.Body.Instructions.Any(static one => one.Operand is MethodReference called && IsAtomic(called));

    private static bool IsAtomic(MethodReference called) =>
        called is { DeclaringType: { Namespace: Threading, Name: "Interlocked" or "Volatile" }, HasParameters: true };

    // ConcurrentDictionary replaces a value with a plain write, and reads it without a lock.
    private static bool IsDictionaryValue(FieldReference field) =>
        field.Name == "_value" && field.DeclaringType.GetElementType().DeclaringType?.Name == "ConcurrentDictionary`2";

    // The service provider publishes a singleton in the same way.
    private static bool IsSingleton(FieldReference field) =>
        field is { Name: "<Value>k__BackingField", DeclaringType.Name: "ServiceCallSite" };

    // Most addresses are taken to call a struct of the framework that contains no synchronization.
    private static bool MayBeSynchronized(TypeReference type) => !type.IsValueType || type.IsPrimitive
        || !(type.Namespace is "System" or "System.Runtime.CompilerServices" or "System.Threading.Tasks"
            || type.Name is "CancellationToken" or "Enumerator" || type.Name.EndsWith("Awaiter", StringComparison.Ordinal));

    // A synchronized writer names the writer inside it, by which the detector recognizes the console.
    private Instruction[] ReportOwner(MethodDefinition method, MemoryEvent kind)
    {
        TypeDefinition type = method.DeclaringType;
        if (type.FullName == SynchronizedWriter
            && type.Fields.FirstOrDefault(static one => one.FieldType.Name == "TextWriter") is { } inner)
        {
            return [Instruction.Create(OpCodes.Ldarg_0), .. hook.Of(Instruction.Create(OpCodes.Ldfld, inner), kind)];
        }

        return hook.Of(method.IsStatic ? Instruction.Create(OpCodes.Ldstr, type.FullName) : Instruction.Create(OpCodes.Ldarg_0), kind);
    }

    private IEnumerable<MethodDefinition> Named(string type, string name) =>
        module.Find(type, name).DeclaringType.Methods.Where(method => method.Name == name && method.HasBody);

    private void OnEntry(string type, string name, MemoryEvent kind) =>
        Patch(Named(type, name), method => [new(method.Body.Instructions[0], hook.Of(Instruction.Create(OpCodes.Ldarg_0), kind))]);

    private IEnumerable<Insertion> OnReturn(MethodDefinition method, MemoryEvent kind) => method.Body.Instructions
        .Where(static one => one.OpCode.Code is Code.Ret or Code.Throw).Select(end => new Insertion(end, ReportOwner(method, kind)));

    private bool Patch(IEnumerable<MethodDefinition> methods, Func<MethodDefinition, IEnumerable<Insertion>> plan)
    {
        bool hasChanged = false;
        foreach (MethodDefinition method in methods)
        {
            method.Body.SimplifyMacros();
            hook.Begin(method.Body);
            Insertion[] insertions = [.. plan(method)];
            Insertion.Apply(method.Body, insertions);
            if (method is { IsSynchronized: true, DeclaringType.IsValueType: false })
            {
                Insertion entry = new(method.Body.Instructions[0], ReportOwner(method, MemoryEvent.Await));
                Insertion.Apply(method.Body, [.. OnReturn(method, MemoryEvent.Signal), entry]);
            }

            method.Body.UseShortForms();
            hasChanged |= insertions.Length > 0 || method.IsSynchronized;
        }

        return hasChanged;
    }

    private IEnumerable<Insertion> Plan(MethodDefinition method)
    {
        // The counter of the IDs of tasks would order all that have one.
        if (method is { Name: "NewId", DeclaringType.Name: nameof(Task) })
        {
            return [];
        }

        bool needsAllAddresses = HasAccessPoints || HasAtomicCall(method);
        return method.Body.Instructions.Where(one => needsAllAddresses || !IsAddressOfPlainAccess(one))
            .Select(one => Plan(one, method)).OfType<Insertion>();
    }

    private Insertion? Plan(Instruction one, MethodDefinition method) => one switch
    {
        { OpCode.Code: Code.Call or Code.Callvirt, Operand: MethodReference called } => OfCall(one, called),
        { OpCode.Code: >= Code.Ldfld and <= Code.Stsfld, Operand: FieldReference field } => OfField(one, field, method),
        { OpCode.Code: Code.Ldelema } => new Insertion(one, hook.OfElement(MemoryEvent.TakeAddress)),
        _ => null,
    };

    private bool IsAddressOfPlainAccess(Instruction one) =>
        one.OpCode.Code is Code.Ldelema or Code.Ldflda or Code.Ldsflda && (IsPlainUse(one.Next) || LeadsToPlainStruct(one));

    // Recognizes "_path.ToString()" and "ref _features.Cache.Request", where no part of the struct is volatile or atomic.
    private bool LeadsToPlainStruct(Instruction address)
    {
        TypeReference type = address.Operand is FieldReference field ? field.FieldType : (TypeReference)address.Operand;
        if (!SynchronizedStructs.IsStruct(type) || !MayBeSynchronized(type) || _structs.Contains(type))
        {
            return false;
        }

        Instruction next = address.Next;
        while (next is { OpCode.Code: Code.Ldflda, Operand: FieldReference { FieldType.IsPrimitive: false } })
        {
            next = next.Next;
        }

        return next.OpCode.Code is not (Code.Ldflda or Code.Ldfld) || IsPlainUse(next);
    }

    // Recognizes "array[i].Field" and "array[i] ^= value", whose address reaches no atomic operation.
    private bool IsPlainUse(Instruction use) => use.OpCode.Code switch
    {
        Code.Ldfld => NameOf((FieldReference)use.Operand) is var name && !_published.Contains(name) && !_reflected.Contains(name),
        Code.Dup => use.Next.OpCode.Code is >= Code.Ldind_I1 and <= Code.Ldind_R8,
        _ => false,
    };

    private Insertion? OfField(Instruction access, FieldReference field, MethodDefinition method)
    {
        bool isVolatile = access.Previous?.OpCode.Code == Code.Volatile || IsDictionaryValue(field) || IsSingleton(field)
            || _reflected.Contains(NameOf(field));
        MemoryEvent? kind = access.OpCode.Code switch
        {
            Code.Ldsflda when MayBeSynchronized(field.FieldType) && !field.DeclaringType.Name.StartsWith('<') => MemoryEvent.TakeAddress,
            Code.Ldflda when MayBeSynchronized(field.FieldType) && !StackTypes.IsStruct(field.DeclaringType) => MemoryEvent.TakeAddress,
            Code.Ldfld or Code.Ldsfld when isVolatile || _published.Contains(NameOf(field)) => MemoryEvent.Acquire,

            // No other thread has the new object yet.
            Code.Stfld when method.IsConstructor && field.DeclaringType.Name == method.DeclaringType.Name => null,
            Code.Stfld or Code.Stsfld when isVolatile => MemoryEvent.Release,
            _ => null,
        };
        return kind is null ? null : new Insertion(access, hook.OfField(access, kind.Value));
    }

    private Insertion? OfCall(Instruction call, MethodReference called)
    {
        if (IsAtomic(called))
        {
            MemoryEvent kind = called.Name switch
            {
                "Read" => MemoryEvent.Acquire,
                "Write" => MemoryEvent.Release,
                _ => MemoryEvent.Exchange,
            };
            return new Insertion(call, hook.AtFirstArgument(called, hook.OfAddress(kind)));
        }

        TypeReference owner = called.DeclaringType;
        if (called.Name == "Dispose" && owner.FullName == $"{Threading}.Lock/Scope")
        {
            // The lock is the first field of its scope.
            return new(call, [Instruction.Create(OpCodes.Dup), .. hook.Of(Instruction.Create(OpCodes.Ldind_Ref), MemoryEvent.Exit)]);
        }

        bool isCandidate = owner.Namespace is Threading or "System.Runtime.CompilerServices" && CodeInsertion.StartOf(call) == call;
        return !isCandidate ? null : (owner.Name, called.Name.Replace("Try", null, StringComparison.Ordinal)) switch
        {
            ("Monitor" or "Lock", "Enter" or "EnterScope") => Around(call, [], MemoryEvent.Enter),
            ("Monitor" or "Lock", "Exit") => Around(call, [MemoryEvent.Exit]),
            ("Monitor" or "Lock", "Wait") => Around(call, [MemoryEvent.Signal], MemoryEvent.Await),
            ("ReaderWriterLockSlim", "EnterReadLock") => Around(call, [], MemoryEvent.EnterAsReader),
            ("ReaderWriterLockSlim", "ExitReadLock") => Around(call, [MemoryEvent.ExitAsReader]),
            ("ReaderWriterLockSlim", "EnterWriteLock" or "EnterUpgradeableReadLock") => Around(call, [], MemoryEvent.Enter),
            ("ReaderWriterLockSlim", "ExitWriteLock" or "ExitUpgradeableReadLock") => Around(call, [MemoryEvent.Exit]),
            ("Thread", "get_IsAlive") => Around(call, [], MemoryEvent.Await),

            // The detector itself uses this table, so its code is not instrumented.
            ("ConditionalWeakTable`2", not ".ctor") => Around(call, [], MemoryEvent.Await, MemoryEvent.Signal),
            _ => null,
        };
    }

    /// <summary>Reports the first argument of a call.</summary>
    private Insertion Around(Instruction call, MemoryEvent[] before, params MemoryEvent[] after)
    {
        var called = (MethodReference)call.Operand;
        Instruction[] first = [.. before.SelectMany(kind => hook.OfObject(kind))];
        if (after is [])
        {
            return new Insertion(call, hook.AtFirstArgument(called, first));
        }

        VariableDefinition subject = hook.Local(module.TypeSystem.Object, position: -1);
        return new Insertion(
            call, hook.AtFirstArgument(called, [.. first, Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Stloc, subject)]),
            [.. MemoryHook.Take(subject), .. after.SelectMany(kind => hook.OfObject(kind)), Instruction.Create(OpCodes.Pop)]);
    }
}
