// Coyote switches threads at tasks, locks and atomic operations, and on request at fields, but not in async methods and properties, nor
// at static fields and array elements. This pass adds a scheduling point before all of those. Each has its source line, so that the report
// of a failure can show the last steps.

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts a call before each access to memory that threads may share.</summary>
internal static class SchedulingPoints
{
    private const string Threading = "System.Threading";
    private const string Tasks = Threading + ".Tasks";

    internal static void AddTo(ModuleDefinition module)
    {
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            if (method is { IsConstructor: true, IsStatic: true })
            {
                MarkInitializer(method.Body, module);
            }
            else
            {
                (Instruction Place, Instruction[] Added)[] hooks = [.. method.Body.Instructions.Select(one => (one, HookFor(method, one)))];
                CodeEdits.InsertBefore(method.Body, Array.FindAll(hooks, static one => one.Added.Length > 0));
                MarkStarts(method);
            }
        }
    }

    // A static constructor runs only in the first schedule, and under a lock of the runtime that Coyote does not see.
    private static void MarkInitializer(MethodBody body, ModuleDefinition module)
    {
        Instruction[] returns = [.. body.Instructions.Where(static one => one.OpCode == OpCodes.Ret)];
        CodeEdits.InsertBefore(body, [.. returns.Select(one => (one, (Instruction[])[CodeEdits.CallHook(module, "LeaveInitializer")]))]);
        body.Instructions.Insert(0, CodeEdits.CallHook(module, "EnterInitializer"));
    }

    private static Instruction[] HookFor(MethodDefinition method, Instruction instruction)
    {
        if (StepOf(method, instruction) is var (hook, subject))
        {
            TypeReference text = method.Module.TypeSystem.String;
            return
            [
                Instruction.Create(OpCodes.Ldstr, subject), Instruction.Create(OpCodes.Ldstr, PlaceOf(method, instruction)),
                CodeEdits.CallHook(method.Module, hook, text, text),
            ];
        }

        return instruction is { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called }
            && instruction.Previous?.OpCode != OpCodes.Constrained
            ? CollectionHooks.For(method, called, () => PlaceOf(method, instruction))
            : [];
    }

    // The hook follows the call directly, and not the next instruction, to which a branch may lead.
    private static void MarkStarts(MethodDefinition method)
    {
        TypeSystem types = method.Module.TypeSystem;
        foreach (Instruction start in method.Body.Instructions.Where(IsStart).ToArray())
        {
            Instruction[] added =
            [
                Instruction.Create(OpCodes.Dup), Instruction.Create(OpCodes.Ldstr, PlaceOf(method, start)),
                CodeEdits.CallHook(method.Module, "Started", types.Object, types.String),
            ];
            method.Body.SimplifyMacros();
            int index = method.Body.Instructions.IndexOf(start);
            Array.ForEach(added, instruction => method.Body.Instructions.Insert(++index, instruction));
            method.Body.OptimizeMacros();
        }
    }

    private static bool IsStart(Instruction instruction) =>
        instruction is { OpCode.Code: Code.Call, Operand: MethodReference { Name: "Run", DeclaringType.FullName: Tasks + ".Task" } };

    private static string PlaceOf(MethodDefinition method, Instruction instruction) =>
        AssemblyReview.PointOf(method, instruction.Offset) is { } point
            ? $"{point.Document.Url.Split('/', '\\')[^1]}:{point.StartLine}"
            : AssemblyReview.NameOf(method);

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
        { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called } => StepOf(method, called),
        _ => null,
    };

    private static (string Hook, string Subject)? StepOf(MethodDefinition method, MethodReference called) => called switch
    {
        { Name: "Enter" or "EnterScope", DeclaringType.FullName: Threading + ".Monitor" or Threading + ".Lock" } =>
            ("Lock", "asks for a lock"),
        { Name: "AwaitUnsafeOnCompleted" or "AwaitOnCompleted" } => ("Await", method.DeclaringType.FullName.Replace('/', '+')),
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

    private static string IndirectIn(MethodDefinition method) => $"an element or reference in {AssemblyReview.NameOf(method)}";

    private static string NameOf(TypeReference type) => type.Name.Split('`')[0];

    // The field of a property is <Name>k__BackingField.
    private static string NameOf(FieldReference field) => IsClosure(field.DeclaringType) ? field.Name
        : $"{NameOf(field.DeclaringType)}.{field.Name.TrimStart('<').Split('>')[0]}";
}
