using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Properties;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>
/// Inserts a mutation that can be turned on at run time, so that one process can test many. The inserted code calls the predicate stored in
/// <see cref="AppContext"/> under <see cref="StopTrialProtocol.Name"/>. The caller must expand the method's short instruction forms first.
/// </summary>
internal static class StopSwitch
{
    public static void Plant(MethodDefinition method, Instruction call, StopMistake mistake, string id)
    {
        ModuleDefinition module = method.Module;
        var called = (MethodReference)call.Operand;
        ILProcessor il = method.Body.GetILProcessor();
        var end = Instruction.Create(OpCodes.Nop);
        if (mistake == StopMistake.StopNotAwaited)
        {
            InsertAfter(il, call, [.. Unless(module, id, end), il.Create(OpCodes.Pop), Completed(module, called), end]);
            return;
        }

        Instruction first = call.Previous?.OpCode == OpCodes.Constrained ? call.Previous : call;
        if (mistake == StopMistake.LostToken)
        {
            InsertBefore(method, first, [.. Unless(module, id, first), .. WithoutToken(method, called)]);
            return;
        }

        int arguments = called.Parameters.Count + (called.HasThis ? 1 : 0);
        List<Instruction> skip = [.. Unless(module, id, first), .. Enumerable.Range(0, arguments).Select(_ => il.Create(OpCodes.Pop))];
        if (StopSites.IsPlainTask(called.ReturnType))
        {
            skip.Add(Completed(module, called));
        }

        bool dropsResult = !StopSites.IsPlainTask(called.ReturnType) && called.ReturnType.MetadataType != MetadataType.Void;
        il.InsertAfter(dropsResult ? call.Next : call, end);
        InsertBefore(method, first, [.. skip, il.Create(OpCodes.Br, end)]);
    }

    /// <summary>Jumps to the target unless the switch is on.</summary>
    private static Instruction[] Unless(ModuleDefinition module, string id, Instruction target) =>
    [
        Instruction.Create(OpCodes.Ldstr, StopTrialProtocol.Name),
        Instruction.Create(OpCodes.Call, module.ImportReference(typeof(AppContext).GetMethod(nameof(AppContext.GetData)))),
        Instruction.Create(OpCodes.Castclass, module.ImportReference(typeof(Predicate<string>))),
        Instruction.Create(OpCodes.Ldstr, id),
        Instruction.Create(OpCodes.Callvirt, module.ImportReference(typeof(Predicate<string>).GetMethod(nameof(Predicate<>.Invoke)))),
        Instruction.Create(OpCodes.Brfalse, target),
    ];

    // The arguments above the token wait in new variables.
    private static Instruction[] WithoutToken(MethodDefinition method, MethodReference called)
    {
        VariableDefinition[] above =
        [
            .. called.Parameters.Skip(called.Parameters.Last(StopSites.IsToken).Index + 1)
                .Select(static parameter => new VariableDefinition(parameter.ParameterType)),
        ];
        Array.ForEach(above, method.Body.Variables.Add);
        return
        [
            .. Enumerable.Reverse(above).Select(static variable => Instruction.Create(OpCodes.Stloc, variable)),
            Instruction.Create(OpCodes.Pop),
            Getter(method.Module, typeof(CancellationToken), nameof(CancellationToken.None)),
            .. above.Select(static variable => Instruction.Create(OpCodes.Ldloc, variable)),
        ];
    }

    private static Instruction Completed(ModuleDefinition module, MethodReference called) =>
        Getter(module, called.ReturnType.Name == nameof(Task) ? typeof(Task) : typeof(ValueTask), nameof(Task.CompletedTask));

    private static Instruction Getter(ModuleDefinition module, Type type, string property) =>
        Instruction.Create(OpCodes.Call, module.ImportReference(type.GetProperty(property)!.GetMethod));

    private static void InsertAfter(ILProcessor il, Instruction at, Instruction[] code)
    {
        foreach (Instruction instruction in Enumerable.Reverse(code))
        {
            il.InsertAfter(at, instruction);
        }
    }

    // Branches and protected regions that begin at the instruction must begin at the new code.
    private static void InsertBefore(MethodDefinition method, Instruction at, Instruction[] code)
    {
        Instruction? Moved(Instruction? target) => target == at ? code[0] : target;
        foreach (Instruction instruction in method.Body.Instructions.Where(instruction => instruction.Operand == at))
        {
            instruction.Operand = code[0];
        }

        foreach (Instruction instruction in method.Body.Instructions.Where(static instruction => instruction.Operand is Instruction[]))
        {
            instruction.Operand = Array.ConvertAll((Instruction[])instruction.Operand, Moved);
        }

        foreach (ExceptionHandler handler in method.Body.ExceptionHandlers)
        {
            (handler.TryStart, handler.TryEnd) = (Moved(handler.TryStart), Moved(handler.TryEnd));
            (handler.HandlerStart, handler.HandlerEnd) = (Moved(handler.HandlerStart), Moved(handler.HandlerEnd));
        }

        ILProcessor il = method.Body.GetILProcessor();
        Array.ForEach(code, instruction => il.InsertBefore(at, instruction));
    }
}
