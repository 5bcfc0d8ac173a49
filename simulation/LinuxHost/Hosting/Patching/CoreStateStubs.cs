using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Hosting.Model.Programs;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Rules.Hooks;
using static SimGraph.InterceptionPatcher.Editing.CodeInsertion;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Patches the methods of System.Private.CoreLib whose results depend on what the operating system process did earlier: ids, hash codes,
/// pooled and uninitialized arrays, locks of shared objects, type initialization, stack traces and reflection. Each calls its own
/// function pointer, once that is set.
/// </summary>
internal sealed class CoreStateStubs(ModuleDefinition core, HookType hook)
{
    public const string ThreadId = "ThreadIdOf";
    public const string TaskId = "NextTaskId";
    public const string HashCode = "HashCodeOf";
    public const string ArrayPool = "ArrayPoolOf";
    public const string LockObject = "LockObjectOf";
    public const string UseType = "UseType";
    public const string UseInstance = "UseInstance";
    public const string UseModule = "UseModule";
    public const string OpenMutex = "OpenMutex";
    public const string HidesFrame = "HidesFrame";
    public const string HideMembers = "HideMembers";
    public const string AllocatedBytes = "AllocatedBytes";

    /// <summary>An unassigned bit, which marks a static field that was read-only before it became resettable.</summary>
    public const FieldAttributes WasInitOnly = (FieldAttributes)0x0008;

    /// <summary>An unassigned bit, which marks a method to which rewriting has added NoInlining.</summary>
    public const MethodImplAttributes WasInlinable = (MethodImplAttributes)0x8000;

    public const MethodImplAttributes RuntimeAsync = (MethodImplAttributes)System.Reflection.MethodImplAttributes.Async;

    /// <summary>An unassigned bit, which hides <see cref="RuntimeAsync"/> from reflection and from stack traces.</summary>
    public const MethodImplAttributes PosesAsStateMachine = (MethodImplAttributes)0x4000;

    private const string RuntimeHelpers = "System.Runtime.CompilerServices.RuntimeHelpers";
    private const string Thread = "System.Threading.Thread";

    // The hash codes of these types are derived from addresses.
    private static readonly string[] Members =
        ["RuntimeMethodInfo", "RuntimeConstructorInfo", "RuntimeEventInfo", "RuntimePropertyInfo", "RtFieldInfo", "MdFieldInfo"];

    public static IEnumerable<string> Pointers =>
    [
        ThreadId, TaskId, HashCode, ArrayPool, LockObject, UseType, UseModule, OpenMutex, HidesFrame, HideMembers, CollectorStubs.Pointer,
        HostedMemoryHook.Pointer, AllocatedBytes, SystemCallStubs.CountAllocations, PackageHook.Table, UseInstance,
    ];

    /// <summary>Returns the first method that this version of the framework lacks, if any.</summary>
    public IReadOnlyList<string> Apply()
    {
        try
        {
            PatchIds();
            PatchHashCodes();
            PatchArrays();
            PatchLocks();
            PatchMutexes();
            PatchInitialization();
            PatchFieldAccess();
            PatchStackTraces();
            PatchReflection();
            PatchAllocationCounters();
            PatchDynamicMethods();
            new CollectorStubs(core, hook).PatchCore();
            new OrderPoints(core, new HostedMemoryHook(core, hook).Define()).PatchCore();
            new PackageHook(core, hook).Define();
            return [];
        }
        catch (MissingMethodException missing)
        {
            return [missing.Message];
        }
    }

    private static Instruction[] This() => [Instruction.Create(OpCodes.Ldarg_0)];

    private static Instruction[] Call(MethodReference method) => [Instruction.Create(OpCodes.Call, method)];

    private static Instruction[] Code(params OpCode[] codes) => Array.ConvertAll(codes, Instruction.Create);

    private void PatchIds()
    {
        // The JIT compiler replaces an intrinsic by a read of the real id.
        MethodDefinition id = Find(Thread, "get_ManagedThreadId");
        id.CustomAttributes.Clear();
        Answer(id, ThreadId, This());

        MethodDefinition current = Find("System.Environment", "get_CurrentManagedThreadId");
        current.CustomAttributes.Clear();
        current.ImplAttributes = MethodImplAttributes.IL;
        current.Body = new MethodBody(current);
        ILProcessor il = current.Body.GetILProcessor();
        il.Emit(OpCodes.Call, Find(Thread, "get_CurrentThread"));
        il.Emit(OpCodes.Call, id);
        il.Emit(OpCodes.Ret);

        Answer(Find("System.Threading.Tasks.Task", "NewId"), TaskId, [Instruction.Create(OpCodes.Ldnull)]);
    }

    private void PatchHashCodes()
    {
        // ConditionalWeakTable keeps using the hash code in the object's header: its order does not depend on it.
        MethodDefinition hash = Find(RuntimeHelpers, "GetHashCode", "Object");
        MethodDefinition assign = Callees(hash).Select(static call => ((MethodReference)call.Operand).Resolve())
            .FirstOrDefault(static method => method.HasBody) ?? throw new MissingMethodException($"the slow path of {hash.FullName}");
        assign.IsAssembly = true;
        MethodDefinition add = Find("System.Runtime.CompilerServices.ConditionalWeakTable`2/Container", "CreateEntryNoResize");
        CallOf(add, "GetHashCode").Operand = assign;

        Answer(hash, HashCode, This());
        Array.ForEach(Members, type => Answer(Find($"System.Reflection.{type}", "GetHashCode"), HashCode, This()));
        DelegateHashes.RemoveAddresses(core);

        // The default hash code of a struct includes the address of its type.
        MethodDefinition ofStruct = Find("System.ValueType", "GetHashCode");
        ofStruct.Body.SimplifyMacros();
        ofStruct.Body.GetILProcessor().Precede(
            CallOf(ofStruct, "Add"),
            [Instruction.Create(OpCodes.Pop), .. This(), .. Call(Find("System.Object", "GetType")), .. Call(hash),
                Instruction.Create(OpCodes.Conv_I)]);
        ofStruct.Body.OptimizeMacros();
    }

    private void PatchArrays()
    {
        MethodDefinition shared = Find("System.Buffers.ArrayPool`1", "get_Shared");
        Instruction element = Instruction.Create(OpCodes.Ldtoken, shared.DeclaringType.GenericParameters[0]);
        Answer(shared, ArrayPool, [element, .. Call(Find("System.Type", "GetTypeFromHandle"))]);

        // An uninitialized array would contain the remains of earlier runs.
        MethodDefinition uninitialized = Find("System.GC", "AllocateUninitializedArray");
        var pinned = new GenericInstanceMethod(Find("System.GC", "AllocateArray"));
        pinned.GenericArguments.Add(uninitialized.GenericParameters[0]);
        Instruction unpinned = Instruction.Create(OpCodes.Newarr, uninitialized.GenericParameters[0]);
        uninitialized.Body = new MethodBody(uninitialized);
        Instruction[] body =
        [
            .. This(), Instruction.Create(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Brfalse, unpinned),
            Instruction.Create(OpCodes.Ldarg_1), .. Call(pinned), Instruction.Create(OpCodes.Ret),
            unpinned, Instruction.Create(OpCodes.Ret),
        ];
        Array.ForEach(body, uninitialized.Body.GetILProcessor().Append);
    }

    private void PatchLocks()
    {
        const string Monitor = "System.Threading.Monitor";

        // The spin after a collision with a real thread must not cost virtual time.
        Instruction spin = CallOf(Find("System.Threading.Backoff", "Exponential"), "SpinWait");
        (spin.OpCode, spin.Operand) = (OpCodes.Pop, null);
        foreach (MethodDefinition method in core.GetType(Monitor).Methods
            .Where(static method => method is { HasBody: true, IsPublic: true, Parameters: [{ ParameterType.Name: "Object" }, ..] })
            .Concat([Find(Monitor, "SynchronizedMethodEnter"), Find(Monitor, "SynchronizedMethodExit")]))
        {
            InsertFirst(method, first =>
            [
                .. Ask(LockObject, core.TypeSystem.Object, This(), first), Instruction.Create(OpCodes.Starg, method.Parameters[0]),
            ]);
        }
    }

    private void PatchMutexes()
    {
        Instruction[] creating = [Instruction.Create(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Ldarg_2), .. This()];
        Instruction[] opening = [.. This(), Instruction.Create(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Ldc_I4_M1)];

        // The simulator sets the error 0 for a new mutex, and 2 for a missing one, which becomes OpenExistingResult.NameNotFound (1).
        const string Waits = "System.Threading.WaitSubsystem";
        MethodDefinition error = Find("System.Runtime.InteropServices.Marshal", "GetLastPInvokeError");
        MethodDefinition open = Find(Waits, "OpenNamedMutex", "String", "Boolean", "SafeWaitHandle&");
        TypeReference type = open.Parameters[2].ParameterType.GetElementType();
        var handle = new VariableDefinition(type);
        open.Body.Variables.Add(handle);
        Answer(
            Find(Waits, "CreateNamedMutex", "Boolean", "String", "Boolean", "Boolean&"), OpenMutex, creating, numbers: 2,
            (type, [.. Code(OpCodes.Ldarg_3), .. Call(error), .. Code(OpCodes.Ldc_I4_0, OpCodes.Ceq, OpCodes.Stind_I1)]));
        Answer(open, OpenMutex, opening, numbers: 2, (type,
        [
            Instruction.Create(OpCodes.Stloc, handle), .. Code(OpCodes.Ldarg_2), Instruction.Create(OpCodes.Ldloc, handle),
            .. Code(OpCodes.Stind_Ref), .. Call(error), .. Code(OpCodes.Ldc_I4_2, OpCodes.Ceq),
        ]));
    }

    // Reflection and generated code reach static fields without the checks that StaticsRewriter inserts.
    private void PatchInitialization()
    {
        MethodDefinition ofType = Find(RuntimeHelpers, "RunClassConstructor", "RuntimeTypeHandle");
        Notify(ofType, UseType, [.. This(), Instruction.Create(OpCodes.Box, ofType.Parameters[0].ParameterType)]);
        MethodDefinition ofModule = Find(RuntimeHelpers, "RunModuleConstructor", "ModuleHandle");
        Notify(
            ofModule,
            UseModule,
            [Instruction.Create(OpCodes.Ldarga, ofModule.Parameters[0]), .. Call(Find("System.ModuleHandle", "GetRuntimeModule"))]);
        Notify(Find(RuntimeHelpers, "GetUninitializedObject", "Type"), UseInstance, This());
    }

    // Reflection and generated code reach a static field without the check that rewriting inserts.
    private void PatchFieldAccess()
    {
        foreach (string access in (string[])["GetValue", "SetValue", "GetValueDirect", "SetValueDirect"])
        {
            Notify(Find("System.Reflection.RtFieldInfo", access), UseType, This());
        }

        const string Tokens = "System.Reflection.Emit.DynamicILInfo";
        MethodDefinition token = Find(Tokens, "GetTokenFor", "RuntimeFieldHandle");
        Notify(token, UseType, [.. Code(OpCodes.Ldarg_1), Instruction.Create(OpCodes.Box, token.Parameters[0].ParameterType)]);

        string[] handles = ["RuntimeFieldHandle", "RuntimeTypeHandle"];
        MethodDefinition resolve = Find("System.Reflection.FieldInfo", "GetFieldFromHandle", handles);
        Notify(Find(Tokens, "GetTokenFor", handles), UseType, [.. Code(OpCodes.Ldarg_1, OpCodes.Ldarg_2), .. Call(resolve)]);
        foreach (string generator in (string[])["DynamicILGenerator", "RuntimeILGenerator"])
        {
            MethodDefinition emit = Find($"System.Reflection.Emit.{generator}", "Emit", "OpCode", "FieldInfo");
            Notify(emit, UseType, [Instruction.Create(OpCodes.Ldarg_2)]);
        }
    }

    // Each start of a host generates code for all routes and entities, of which a run calls few. The runtime compiles it on its first call.
    private void PatchDynamicMethods()
    {
        MethodDefinition create = Find("System.Reflection.Emit.DynamicMethod", "CreateDelegate", "Type", "Object");
        foreach (Instruction call in Callees(create).Where(static call => call.Operand is MethodReference { Name: "CompileMethod" }))
        {
            (call.OpCode, call.Operand) = (OpCodes.Pop, null);
        }
    }

    private void PatchStackTraces() => InsertFirst(Find("System.Diagnostics.StackTrace", "ShowInStackTrace"), first =>
    [
        .. Ask(HidesFrame, core.TypeSystem.Boolean, This(), first), Instruction.Create(OpCodes.Brfalse, first),
        Instruction.Create(OpCodes.Ldc_I4_0), Instruction.Create(OpCodes.Ret),
    ]);

    private void PatchReflection()
    {
        FilterMembers(Find("System.RuntimeType", "GetMethodCandidates"), "GetMethodList");
        FilterMembers(Find("System.RuntimeType", "GetFieldCandidates"), "GetFieldList");
        FilterMembers(Find("System.Reflection.RuntimeModule", "GetDefinedTypes"), callee: null);
        RestoreFlag(Find("System.Reflection.RtFieldInfo", "get_Attributes"), (int)WasInitOnly, (int)FieldAttributes.InitOnly);
        foreach (string type in (string[])["System.Reflection.RuntimeMethodInfo", "System.Reflection.RuntimeConstructorInfo"])
        {
            RestoreFlag(Find(type, "GetMethodImplementationFlags"), (int)WasInlinable, (int)MethodImplAttributes.NoInlining);
        }

        MethodDefinition flagsOfMethod = Find("System.Reflection.RuntimeMethodInfo", "GetMethodImplementationFlags");
        RestoreFlag(flagsOfMethod, (int)PosesAsStateMachine, (int)RuntimeAsync);
    }

    /// <summary>If the result of the method has the mark, it loses the mark, and the flag is inverted.</summary>
    private static void RestoreFlag(MethodDefinition method, int mark, int flag)
    {
        Instruction done = Instruction.Create(OpCodes.Nop);
        method.Body.GetILProcessor().Precede(
            method.Body.Instructions[^1], Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Ldc_I4, mark),
            Instruction.Create(OpCodes.And), Instruction.Create(OpCodes.Brfalse, done), Instruction.Create(OpCodes.Ldc_I4, mark | flag),
            Instruction.Create(OpCodes.Xor), done);
    }

    private void PatchAllocationCounters()
    {
        MethodDefinition ofThread = Find("System.GC", nameof(GC.GetAllocatedBytesForCurrentThread));
        if (ofThread.IsInternalCall)
        {
            // The runtime binds an internal call by its name, so the real one becomes an overload with another result type.
            var real = new MethodDefinition(ofThread.Name, MethodAttributes.Private | MethodAttributes.Static, core.TypeSystem.UInt64);
            (real.ImplAttributes, ofThread.ImplAttributes) = (ofThread.ImplAttributes, MethodImplAttributes.IL);
            ofThread.DeclaringType.Methods.Add(real);
            ofThread.Body = new MethodBody(ofThread);
            Array.ForEach([.. Call(real), Instruction.Create(OpCodes.Ret)], ofThread.Body.Instructions.Add);
        }

        MethodDefinition ofProcess = Find("System.GC", nameof(GC.GetTotalAllocatedBytes), "Boolean");
        Answer(ofThread, AllocatedBytes, [Instruction.Create(OpCodes.Ldnull), Instruction.Create(OpCodes.Ldc_I4_0)], numbers: 1);
        Answer(ofProcess, AllocatedBytes, [Instruction.Create(OpCodes.Ldnull), Instruction.Create(OpCodes.Ldc_I4_1)], numbers: 1);
    }

    /// <summary>The simulator replaces the array that the callee returns, or without a callee, that of the method.</summary>
    private void FilterMembers(MethodDefinition method, string? callee)
    {
        method.Body.SimplifyMacros();
        Instruction? call = callee is null ? null : CallOf(method, callee);
        TypeReference array = (call?.Operand as MethodReference ?? method).ReturnType;
        Instruction done = Instruction.Create(OpCodes.Nop);
        method.Body.GetILProcessor().Precede(call?.Next ?? method.Body.Instructions[^1], [.. Ask(HideMembers, array, [], done), done]);
        method.Body.OptimizeMacros();
    }

    /// <summary>The method returns the simulator's result, after an optional conversion, unless that result is zero or null.</summary>
    private void Answer(
        MethodDefinition method, string pointer, Instruction[] subject, int numbers = 0,
        (TypeReference From, Instruction[] Code)? conversion = null) => InsertFirst(method, first =>
    {
        Instruction unanswered = Instruction.Create(OpCodes.Pop);
        return
        [
            .. Ask(pointer, conversion?.From ?? method.ReturnType, subject, first, numbers), Instruction.Create(OpCodes.Dup),
            Instruction.Create(OpCodes.Brfalse, unanswered), .. conversion?.Code ?? [], Instruction.Create(OpCodes.Ret), unanswered,
        ];
    });

    private void Notify(MethodDefinition method, string pointer, Instruction[] subject) =>
        InsertFirst(method, first => [.. Ask(pointer, core.TypeSystem.Boolean, subject, first), Instruction.Create(OpCodes.Pop)]);

    /// <summary>The subject loads an object, followed by this many numbers.</summary>
    private Instruction[] Ask(string pointer, TypeReference result, Instruction[] subject, Instruction ifUnset, int numbers = 0)
    {
        var site = new CallSite(result);
        foreach (TypeReference type in Enumerable.Repeat(core.TypeSystem.Int32, numbers).Prepend(core.TypeSystem.Object))
        {
            site.Parameters.Add(new ParameterDefinition(type));
        }

        return
        [
            Instruction.Create(OpCodes.Ldsfld, hook[pointer]), Instruction.Create(OpCodes.Brfalse, ifUnset), .. subject,
            Instruction.Create(OpCodes.Ldsfld, hook[pointer]), Instruction.Create(OpCodes.Calli, site),
        ];
    }

    private MethodDefinition Find(string type, string name, params string[] parameters) => core.Find(type, name, parameters);
}
