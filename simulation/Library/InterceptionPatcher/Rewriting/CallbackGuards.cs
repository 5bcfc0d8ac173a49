// A thread that is still blocked when its run is over ends with an exception. If that left a callback of native code, the real process
// would abort. So such a callback returns its default instead, and the thread ends at its next wait:
//
//     try { body } catch { if (!HasRunEnded()) throw; }

using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Keeps the end of a run from passing through native code.</summary>
internal sealed class CallbackGuards(HookBridge bridge)
{
    public void Insert(MethodDefinition method)
    {
        // Packages mark the targets of their delegates with the second attribute, which some platforms need.
        if (!method.HasCustomAttributes || !method.CustomAttributes.Any(static one =>
            one.AttributeType.Name is "UnmanagedCallersOnlyAttribute" or "MonoPInvokeCallbackAttribute"))
        {
            return;
        }

        MethodBody body = method.Body;
        body.SimplifyMacros();
        VariableDefinition[] result = method.ReturnType.MetadataType == MetadataType.Void ? [] : [new(method.ReturnType)];
        Array.ForEach(result, body.Variables.Add);
        (Instruction returned, Instruction handler, Instruction end) = (Create(OpCodes.Nop), Create(OpCodes.Pop), Create(OpCodes.Nop));
        Instruction ended = Create(OpCodes.Leave, end);
        foreach (Instruction exit in body.Instructions.Where(static one => one.OpCode.Code is Code.Ret or Code.Tail))
        {
            (exit.OpCode, exit.Operand) = exit.OpCode == OpCodes.Ret ? (OpCodes.Br, returned) : (OpCodes.Nop, null);
        }

        body.ExceptionHandlers.ToList().ForEach(inner => inner.HandlerEnd ??= returned);
        body.Instructions.Insert(0, Create(OpCodes.Nop));
        HookBridge.Append(method, [
            returned, .. result.Select(static one => Create(OpCodes.Stloc, one)), Create(OpCodes.Leave, end),
            handler, bridge.Call(Hook.HasRunEnded), Create(OpCodes.Brtrue, ended), Create(OpCodes.Rethrow), ended,
            end, .. result.Select(static one => Create(OpCodes.Ldloc, one))]);
        body.ExceptionHandlers.Add(new(ExceptionHandlerType.Catch)
        {
            CatchType = bridge.Module.TypeSystem.Object,
            TryStart = body.Instructions[0],
            TryEnd = handler,
            HandlerStart = handler,
            HandlerEnd = end,
        });
        body.InitLocals = true;
        body.UseShortForms();
    }
}
