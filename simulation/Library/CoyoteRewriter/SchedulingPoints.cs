// A schedule can switch threads before each access to a field or an element, and before each call of an object that is made for threads.
// Each of these scheduling points has its source line, so that the report of a failure can show its steps.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts a call before each access to memory that threads may share.</summary>
internal static class SchedulingPoints
{
    private const string Threading = "System.Threading";
    private const string Tasks = Threading + ".Tasks";

    private static readonly Instruction[] Nothing = [];

    internal static void AddTo(ModuleDefinition module, OtherUses others, bool atMemory)
    {
        CollectionDelegates? delegates = atMemory ? new(module) : null;
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module).Where(static method => !CodeEdits.IsSkipped(method.DeclaringType)))
        {
            if (method is { IsConstructor: true, IsStatic: true })
            {
                MarkInitializer(method.Body, module);
            }
            else
            {
                (Instruction Place, Instruction[] Added)[] hooks =
                    [.. method.Body.Instructions.Select(one => (one, atMemory ? HookFor(method, one, others) : CallHookFor(method, one)))];
                CodeEdits.InsertBefore(method.Body, Array.FindAll(hooks, static one => one.Added.Length > 0));
                MarkStarts(method);
            }

            delegates?.AddTo(method.Body);
        }
    }

    /// <summary>For SimGraph's own code, whose races are not the user's concern. Threads switch there only at locks and atomics.</summary>
    internal static void AddHiddenTo(ModuleDefinition module)
    {
        foreach (MethodBody body in CodeEdits.MethodsOf(module).Select(static method => method.Body))
        {
            CodeEdits.InsertBefore(body, [.. from call in body.Instructions
                                             where call.OpCode.FlowControl == FlowControl.Call
                                             where call.Operand is MethodReference { DeclaringType.Name: "Monitor" or "Interlocked" } called
                                                 && SynchronizingCalls.ActionOf(called) is not null
                                             select (call, (Instruction[])[CodeEdits.CallHook(module, "Switch")])]);
        }
    }

    // A static constructor runs only in the first schedule, so a step in it would be missing from all later ones.
    private static void MarkInitializer(MethodBody body, ModuleDefinition module)
    {
        // It may throw, so the second hook is in a finally block.
        body.SimplifyMacros();
        Instruction first = body.Instructions[0];
        Instruction leave = CodeEdits.CallHook(module, "LeaveInitializer"), end = Instruction.Create(OpCodes.Ret);
        foreach (Instruction exit in body.Instructions.Where(static one => one.OpCode.Code is Code.Ret or Code.Tail))
        {
            (exit.OpCode, exit.Operand) = exit.OpCode == OpCodes.Ret ? (OpCodes.Leave, end) : (OpCodes.Nop, null);
        }

        foreach (ExceptionHandler handler in body.ExceptionHandlers)
        {
            handler.HandlerEnd ??= leave;
        }

        Array.ForEach([leave, Instruction.Create(OpCodes.Endfinally), end], body.Instructions.Add);
        body.ExceptionHandlers.Add(
            new(ExceptionHandlerType.Finally) { TryStart = first, TryEnd = leave, HandlerStart = leave, HandlerEnd = end });
        body.Instructions.Insert(0, CodeEdits.CallHook(module, "EnterInitializer"));
        body.OptimizeMacros();
    }

    private static Instruction[] HookFor(MethodDefinition method, Instruction instruction, OtherUses others)
    {
        if (StepOf(method, instruction) is var (hook, subject))
        {
            return Step(method, instruction, hook, subject);
        }

        if (StartsProcess(CalledBy(instruction)))
        {
            return CallHookFor(method, instruction);
        }

        Instruction[] use = others.ActionOf(method, instruction) is { } other ? Step(method, instruction, "Use", other) : [];
        if (CalledBy(instruction) is not { } called)
        {
            return use;
        }

        string[] changed = use is [] ? [] : others.Unsafe.ChangedBy(method.Module, called);
        TypeReference? constraint = instruction.Previous is { OpCode.Code: Code.Constrained, Operand: TypeReference type } ? type : null;
        return
        [
            .. use,
            .. constraint is null ? CollectionHooks.For(method, called, changed, () => SourceNames.PlaceOf(method, instruction)) : [],
            .. CallHookFor(method, instruction),
            .. SynchronizingCalls.MayDisposeSharedObject(called, constraint) ? [CodeEdits.CallHook(method.Module, "Switch")] : Nothing,
            .. SynchronizingCalls.LeavesLock(called, constraint) ? [CodeEdits.CallHook(method.Module, "LeaveLock")] : Nothing,
        ];
    }

    // The hooks that every assembly gets, wherever its threads switch.
    private static Instruction[] CallHookFor(MethodDefinition method, Instruction instruction) => CalledBy(instruction) switch
    {
        null => [],
        var called when StartsProcess(called) =>
        [
            Instruction.Create(OpCodes.Ldstr, "another process"),
            CodeEdits.CallHook(method.Module, "Refuse", method.Module.TypeSystem.String),
        ],
        var called when SynchronizingCalls.ActionOf(called) is { } action => Step(method, instruction, "Synchronize", action),
        _ when StepOf(method, instruction) is var (hook, subject) && hook != "Read" => Step(method, instruction, hook, subject),
        _ => [],
    };

    private static Instruction[] Step(MethodDefinition method, Instruction instruction, string hook, string subject) =>
    [
        Instruction.Create(OpCodes.Ldstr, subject), Instruction.Create(OpCodes.Ldstr, SourceNames.PlaceOf(method, instruction)),
        CodeEdits.CallHook(method.Module, hook, method.Module.TypeSystem.String, method.Module.TypeSystem.String),
    ];

    // The process would outlive the schedule, and no patched method sees its start.
    private static bool StartsProcess(MethodReference? called) =>
        called is { Name: "Start", DeclaringType.FullName: "System.Diagnostics.Process" };

    private static MethodReference? CalledBy(Instruction instruction) =>
        instruction.OpCode.Code is Code.Call or Code.Callvirt or Code.Newobj ? instruction.Operand as MethodReference : null;

    private static void MarkStarts(MethodDefinition method) => CodeEdits.InsertAfter(
        method.Body,
        [.. method.Body.Instructions.Where(IsStart).Select(start => (start, new[] { CodeEdits.CallHook(method.Module, "Switch") }))]);

    private static bool IsStart(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call, Operand: MethodReference { Name: "Run", DeclaringType.FullName: Tasks + ".Task" } };

    private static (string Hook, string Subject)? StepOf(MethodDefinition method, Instruction instruction) => instruction switch
    {
        { OpCode.Code: Code.Ldfld or Code.Ldsfld, Operand: FieldReference field } when IsShared(field) => ("Read", NameOf(field)),
        { OpCode.Code: Code.Stfld or Code.Stsfld, Operand: FieldReference field } when IsShared(field) && !Initializes(method, field) =>
            ("Write", NameOf(field)),
        { OpCode.Code: Code.Ldflda or Code.Ldsflda, Operand: FieldReference field } when IsShared(field) => ("Read", NameOf(field)),
        { OpCode.Code: (>= Code.Ldelem_I1 and <= Code.Ldelem_Ref) or Code.Ldelem_Any } => ("Read", IndirectIn(method)),
        { OpCode.Code: (>= Code.Ldind_I1 and <= Code.Ldind_Ref) or Code.Ldobj } => ("Read", IndirectIn(method)),
        { OpCode.Code: (>= Code.Stelem_I and <= Code.Stelem_Ref) or Code.Stelem_Any } => ("Write", IndirectIn(method)),
        { OpCode.Code: (>= Code.Stind_Ref and <= Code.Stind_R8) or Code.Stobj } => ("Write", IndirectIn(method)),
        { Previous.OpCode.Code: Code.Constrained } => null,
        { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called } => StepOf(called),
        _ => null,
    };

    private static (string Hook, string Subject)? StepOf(MethodReference called) => called switch
    {
        { Name: "AwaitUnsafeOnCompleted" or "AwaitOnCompleted" } => ("Await", "awaits"),
        { Name: "CreateTimer", DeclaringType.FullName: "System.TimeProvider" }
            or { Name: ".ctor", DeclaringType.FullName: Threading + ".PeriodicTimer" } => ("Write", "a timer"),
        _ when CollectionHooks.Counts(called) => ("Read", $"{NameOf(called.DeclaringType)}.Count"),
        _ when IsOfSharedObject(called) => (IsQuery(called.Name) ? "Read" : "Write", NameOf(called.DeclaringType) switch
        {
            "ChannelReader" or "ChannelWriter" => "a channel",
            "Task" or "TaskCompletionSource" => "the state of a task",
            "CancellationToken" or "CancellationTokenSource" => "the state of a token",
            "PeriodicTimer" or "ITimer" => "a timer",
            var type => $"a {type}",
        }),
        _ => null,
    };

    // Each call of these objects is atomic, but another thread can come between a check and the act.
    private static bool IsOfSharedObject(MethodReference called) => called is { HasThis: true, Name: not ".ctor" }
        && (called.DeclaringType.Namespace, NameOf(called.DeclaringType)) switch
        {
            (Threading, "CancellationTokenSource" or "SemaphoreSlim" or "PeriodicTimer" or "ITimer") => true,
            (Threading, "CancellationToken") => called.Name.EndsWith("Requested", StringComparison.Ordinal)
                || called.Name.EndsWith("Register", StringComparison.Ordinal),
            (Threading + ".Channels", "ChannelReader" or "ChannelWriter") => true,
            (Tasks, "TaskCompletionSource") => called.Name != "get_Task",
            (Tasks, "Task") => called.Name.StartsWith("get_Is", StringComparison.Ordinal) || called.Name == "get_Status",
            ("System", "Lazy") => called.Name == "get_IsValueCreated",
            _ => false,
        };

    private static bool IsQuery(string name) =>
        name.StartsWith("get_", StringComparison.Ordinal) || name is "TryPeek" or "ThrowIfCancellationRequested";

    // Of the compiler's types, only closures are shared. Its caches of delegates are filled in the first schedule, and not in a replay's.
    private static bool IsShared(FieldReference field) =>
        (IsClosure(field.DeclaringType) ? !field.Name.Contains('<', StringComparison.Ordinal) : field.DeclaringType.Name is not ['<', ..])
        && !(field.DeclaringType.GetElementType() is TypeDefinition && field.Resolve() is { IsInitOnly: true })
        && field.DeclaringType.Namespace != "System";

    private static bool IsClosure(TypeReference type) => type.Name.StartsWith("<>c__DisplayClass", StringComparison.Ordinal);

    private static bool Initializes(MethodDefinition method, FieldReference field) =>
        method.IsConstructor && field.DeclaringType.GetElementType() == method.DeclaringType && field.Resolve() is { IsStatic: false };

    private static string IndirectIn(MethodDefinition method) => $"an element or reference in {SourceNames.NameOf(method)}";

    private static string NameOf(TypeReference type) => type.Name.Split('`')[0];

    // The field of a property is <Name>k__BackingField.
    private static string NameOf(FieldReference field) => IsClosure(field.DeclaringType) ? field.Name
        : $"{NameOf(field.DeclaringType)}.{field.Name.TrimStart('<').Split('>')[0]}";
}
