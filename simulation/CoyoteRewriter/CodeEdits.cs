using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts calls of simulation/Coyote/Hooks/CodeHooks.cs into methods.</summary>
internal static class CodeEdits
{
    internal static MethodDefinition[] MethodsOf(ModuleDefinition module) =>
        [.. module.GetTypes().SelectMany(static type => type.Methods).Where(static method => method.HasBody)];

    internal static Instruction CallHook(ModuleDefinition module, string name, params TypeReference[] parameters) =>
        Instruction.Create(OpCodes.Call, CoyoteModule.HookOf(module, "CodeHooks", name, module.TypeSystem.Void, parameters));

    /// <summary>Inserts code before instructions, so that branches, handlers and source lines lead to the new code.</summary>
    internal static void InsertBefore(MethodBody body, IReadOnlyList<(Instruction Place, Instruction[] Added)> insertions)
    {
        if (insertions.Count == 0)
        {
            return;
        }

        body.SimplifyMacros();
        foreach ((Instruction place, Instruction[] added) in insertions)
        {
            Instruction first = place;
            while (first.Previous?.OpCode.OpCodeType == OpCodeType.Prefix)
            {
                first = first.Previous;
            }

            var moved = Instruction.Create(OpCodes.Nop);
            (moved.OpCode, moved.Operand, first.OpCode, first.Operand) = (first.OpCode, first.Operand, OpCodes.Nop, null);
            int index = body.Instructions.IndexOf(first);
            Array.ForEach([.. added, moved], instruction => body.Instructions.Insert(++index, instruction));
        }

        body.OptimizeMacros();
    }
}
