using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.CoyoteRewriter;

/// <summary>Inserts calls of simulation/Library/Coyote/Hooks/CodeHooks.cs into methods.</summary>
internal static class CodeEdits
{
    /// <summary>All methods with code, except the hooks themselves.</summary>
    internal static MethodDefinition[] MethodsOf(ModuleDefinition module) =>
    [
        .. module.GetTypes().Where(static type => !type.FullName.StartsWith(CoyoteModule.Hooks, StringComparison.Ordinal))
            .SelectMany(static type => type.Methods).Where(static method => method.HasBody),
    ];

    /// <summary>Whether SimGraph.Runtime marks the class as one that only serves the simulator. It defines the attribute itself.</summary>
    internal static bool IsSkipped(TypeDefinition type) => type.IsNested ? IsSkipped(type.DeclaringType)
        : type.CustomAttributes.Any(static attribute => attribute.AttributeType is TypeDefinition { Name: "SkipRewritingAttribute" });

    internal static Instruction CallHook(ModuleDefinition module, string name, params TypeReference[] parameters) =>
        Instruction.Create(OpCodes.Call, CoyoteModule.HookOf(module, "CodeHooks", name, module.TypeSystem.Void, parameters));

    /// <summary>Inserts code directly after calls, and not before the next instruction, to which a branch may lead.</summary>
    internal static void InsertAfter(MethodBody body, IReadOnlyList<(Instruction Call, Instruction[] Added)> insertions)
    {
        if (insertions.Count == 0)
        {
            return;
        }

        body.SimplifyMacros();
        foreach ((Instruction call, Instruction[] added) in insertions)
        {
            if (call.Previous?.OpCode == OpCodes.Tail)
            {
                call.Previous.OpCode = OpCodes.Nop;
            }

            int index = body.Instructions.IndexOf(call);
            Array.ForEach(added, instruction => body.Instructions.Insert(++index, instruction));
        }

        body.OptimizeMacros();
    }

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
