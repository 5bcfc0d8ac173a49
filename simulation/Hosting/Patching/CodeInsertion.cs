using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Hosting.Patching;

/// <summary>Adds instructions to existing methods.</summary>
internal static class CodeInsertion
{
    /// <summary>Inserts code before an instruction and its prefixes. Jumps to the instruction then reach that code.</summary>
    public static void Precede(this ILProcessor il, Instruction next, params Instruction[] inserted)
    {
        while (next.Previous is { OpCode.OpCodeType: OpCodeType.Prefix } prefix)
        {
            next = prefix;
        }

        Instruction moved = il.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (next.OpCode, next.Operand);
        (next.OpCode, next.Operand) = (inserted[0].OpCode, inserted[0].Operand);
        Instruction last = next;
        foreach (Instruction following in inserted[1..].Append(moved))
        {
            il.InsertAfter(last, following);
            last = following;
        }
    }

    /// <summary>
    /// Creates code that calls the simulator with the object that <paramref name="subject"/> loads, and discards the result.
    /// </summary>
    public static Instruction[] Notify(this ILProcessor il, HookType hook, ThreadCall call, params Instruction[] subject)
    {
        ModuleDefinition module = il.Body.Method.Module;
        var site = new CallSite(module.TypeSystem.Int32);
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Object));
        site.Parameters.Add(new ParameterDefinition(module.TypeSystem.Int32));
        return
        [
            il.Create(OpCodes.Ldc_I4, (int)call), .. subject, il.Create(OpCodes.Ldc_I4_M1),
            il.Create(OpCodes.Ldsfld, hook.Pointer(HookType.Threading, module)), il.Create(OpCodes.Calli, site), il.Create(OpCodes.Pop),
        ];
    }
}
