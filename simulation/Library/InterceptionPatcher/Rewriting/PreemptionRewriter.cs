// Threads that share memory correctly meet only at locks, atomic operations, volatile fields and the other types that .NET offers for it.
// So a run may switch threads before and after each use of those, which this class marks with a call:
//
//     Preempt(hash of the point, "in Store.Add (Store.cs:12), before Monitor.Enter");
//
// The text is part of the code because a stack would lack the methods that have been inlined.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Kernel.Interception;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Plans the points of a module at which a run may preempt a thread, besides its <see cref="AccessPoints"/>.</summary>
internal sealed class PreemptionRewriter(HookBridge bridge)
{
    public IEnumerable<Insertion> Plan(MethodDefinition method)
    {
        CodePlaces? places = null;
        int count = 0;
        Instruction[] Point(Instruction use, string when) =>
        [
            Create(OpCodes.Ldc_I8, PatchedFiles.HashOf($"{method.FullName} {count++}")),
            Create(OpCodes.Ldstr, $"in {(places ??= new(method)).Of(use)}, {when}"),
            Create(OpCodes.Call, bridge.MethodOf("PreemptHere", DefineCall)),
        ];

        foreach (Instruction use in method is { IsConstructor: true, IsStatic: true } ? [] : method.Body.Instructions)
        {
            if (OperationOf(use) is not { } operation)
            {
                continue;
            }

            // A thread that is still preempted at the end of its run throws. That must not happen between a lock and its try block.
            string member = use.Operand is MethodReference called ? called.Name : string.Empty;
            bool hasAfter = !IsAny(member, "Enter", "TryEnter", "Wait") && CodeInsertion.StartOf(use).OpCode != OpCodes.Tail;
            bool hasBefore = !IsAny(member, "Exit", "Release", ".ctor") && operation != "Lock.Dispose";
            Instruction[] after = hasAfter ? Point(use, $"after {operation}") : [];
            yield return new Insertion(use, hasBefore ? Point(use, $"before {operation}") : [], after);
        }
    }

    private static bool IsAny(string member, params string[] starts) =>
        Array.Exists(starts, start => member.StartsWith(start, StringComparison.Ordinal));

    // Returns null unless other threads may see the instruction, or affect it.
    private static string? OperationOf(Instruction instruction) => instruction.Operand switch
    {
        FieldReference field when instruction.Previous?.OpCode == OpCodes.Volatile =>
            $"a {(instruction.OpCode.Code is Code.Stfld or Code.Stsfld ? "write" : "read")} of {field.Name}",
        MethodReference called when instruction.OpCode.FlowControl == FlowControl.Call
            && (called.DeclaringType.GetElementType().DeclaringType ?? called.DeclaringType) is var type && IsShared(type, called) =>
            called.Name == ".ctor" ? $"new {NameOf(type)}" : $"{NameOf(type)}.{called.Name.Split('_')[^1]}",
        _ => null,
    };

    private static bool IsShared(TypeReference type, MethodReference called) => (type.Namespace, NameOf(type), called.Name) switch
    {
        // These start another thread.
        ("System.Threading", "Timer", ".ctor") or ("System.Threading", "Thread", "Start") => true,
        ("System.Threading.Tasks", "Task", "Run") or ("System.Threading.Tasks", "TaskFactory", "StartNew") => true,

        // A new object, a delegate, and the state of the calling thread are not shared.
        (_, _, ".ctor" or "Invoke") => false,
        (_, "Thread" or "ThreadLocal" or "AsyncLocal" or "ExecutionContext" or "SynchronizationContext", _) => false,

        // A property such as Token, Task or Writer only leads to another part of the same object.
        _ when IsAny(called.Name, "get_") && IsAny(called.ReturnType.Namespace, "System.Threading") => false,
        ("System.Threading" or "System.Threading.Channels" or "System.Collections.Concurrent", _, _) => true,
        ("System.Threading.Tasks", "TaskCompletionSource", _) or ("System.Collections.Immutable", "ImmutableInterlocked", _) => true,
        _ => false,
    };

    private static string NameOf(TypeReference type) => type.Name.Split('`')[0];

    private MethodDefinition DefineCall(TypeDefinition owner)
    {
        TypeSystem types = bridge.Module.TypeSystem;
        MethodDefinition call = HookBridge.AddMethod(owner, "PreemptHere", types.Void, types.Int64, types.String);
        Instruction end = Create(OpCodes.Nop);
        HookBridge.Append(call, [.. bridge.UnlessAnyRun(end), Create(OpCodes.Ldarg_0), Create(OpCodes.Ldarg_1),
            Create(OpCodes.Ldstr, bridge.Module.Assembly.Name.Name), bridge.Call(Hook.Preempt), end]);
        call.AggressiveInlining = true;
        return call;
    }
}
