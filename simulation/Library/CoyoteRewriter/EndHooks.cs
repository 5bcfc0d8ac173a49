using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Rewriting;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts what the end of a schedule needs: it must find the tasks that are left, and unwind the threads.</summary>
internal static class EndHooks
{
    private const string Tasks = "System.Threading.Tasks.";

    /// <summary>Reports the task that a call returns. The builder of an async method returns the task of that method.</summary>
    internal static void TrackTasks(ModuleDefinition module)
    {
        foreach (MethodBody body in CodeEdits.MethodsOf(module).Select(static method => method.Body))
        {
            (Instruction Call, Instruction[] Added)[] hooks = [.. body.Instructions.Select(one => (one, HookAfter(one, module)))];
            CodeEdits.InsertAfter(body, Array.FindAll(hooks, static one => one.Added.Length > 0));
        }
    }

    /// <summary>Reports the tasks that a method keeps or drops. Call it before other hooks separate a call from its await.</summary>
    internal static void NoteUnawaitedCalls(ModuleDefinition module)
    {
        TypeSystem types = module.TypeSystem;
        var handle = new TypeReference("System", nameof(RuntimeTypeHandle), module, types.CoreLibrary, valueType: true);
        foreach (MethodDefinition method in CodeEdits.MethodsOf(module))
        {
            CodePlaces? places = null;
            Instruction[] HookOf(Instruction call) =>
            [
                .. UnawaitedCallPoints.CopyOfResult(call), Instruction.Create(OpCodes.Ldtoken, method.DeclaringType),
                Instruction.Create(OpCodes.Ldstr, (places ??= new(method)).Of(call)),
                CodeEdits.CallHook(module, "NoteCall", types.Object, handle, types.String),
            ];
            CodeEdits.InsertAfter(method.Body, [.. UnawaitedCallPoints.CallsIn(method).Select(call => (call, HookOf(call)))]);
        }
    }

    /// <summary>A loop around <c>catch (Exception)</c> would keep its thread running after the schedule has ended.</summary>
    internal static void GuardHandlers(ModuleDefinition module)
    {
        foreach (MethodBody body in CodeEdits.MethodsOf(module).Select(static method => method.Body))
        {
            CodeEdits.InsertBefore(body, [.. body.ExceptionHandlers.Where(handler => CatchesAll(handler) && !EndsAsyncMethod(handler))
                .Select(handler => (handler.HandlerStart, (Instruction[])[CodeEdits.CallHook(module, "Catch")]))]);
        }
    }

    private static Instruction[] HookAfter(Instruction call, ModuleDefinition module)
    {
        if (call is not { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called })
        {
            return [];
        }

        TypeReference result = call.OpCode == OpCodes.Newobj ? called.DeclaringType : called.ReturnType;
        Instruction Hook() => CodeEdits.CallHook(module, "Track", module.TypeSystem.Object);
        return (result is GenericInstanceType generic ? generic.ElementType : result).FullName switch
        {
            Tasks + "Task" or Tasks + "Task`1" => [Instruction.Create(OpCodes.Dup), Hook()],
            Tasks + "ValueTask" or Tasks + "ValueTask`1" when IsBuilder(called.DeclaringType) =>
                [.. UnawaitedCallPoints.CopyOfResult(call), Hook()],
            _ => [],
        };
    }

    private static bool IsBuilder(TypeReference type) => type.Name.Contains("MethodBuilder", StringComparison.Ordinal);

    private static bool CatchesAll(ExceptionHandler handler) =>
        handler.HandlerType == ExceptionHandlerType.Filter || handler.CatchType?.FullName is "System.Object" or "System.Exception";

    // The compiler's own handler passes the exception to the task, and nothing may leave it.
    private static bool EndsAsyncMethod(ExceptionHandler handler)
    {
        for (Instruction next = handler.HandlerStart; next != handler.HandlerEnd; next = next.Next)
        {
            if (next.Operand is MethodReference { Name: "SetException" } called
                && (IsBuilder(called.DeclaringType) || called.DeclaringType.Name == "ManualResetValueTaskSourceCore`1"))
            {
                return true;
            }
        }

        return false;
    }
}
