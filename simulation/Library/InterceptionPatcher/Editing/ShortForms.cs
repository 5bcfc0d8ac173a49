using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.InterceptionPatcher.Editing;

/// <summary>
/// Gives the result of Cecil's <c>OptimizeMacros</c> in linear time. Cecil computes all offsets again for each jump that it shortens.
/// </summary>
internal static class ShortForms
{
    private static readonly Dictionary<Code, OpCode> ShortJumps = typeof(OpCodes).GetFields()
        .Select(static field => (OpCode)field.GetValue(null)!)
        .Where(static code => code.OperandType == OperandType.ShortInlineBrTarget)
        .ToDictionary(static code => Enum.Parse<Code>($"{code.Code}"[..^"_S".Length]));

    public static void UseShortForms(this MethodBody body)
    {
        // Cecil skips the jumps that look short already.
        Instruction[] instructions = body.Instructions.ToArray();
        (Instruction Jump, OpCode Code)[] jumps = Array.ConvertAll(Array.FindAll(instructions, IsLongJump), static j => (j, j.OpCode));
        Array.ForEach(jumps, static one => one.Jump.OpCode = OpCodes.Br_S);
        body.OptimizeMacros();
        Array.ForEach(jumps, static one => one.Jump.OpCode = one.Code);
        int offset = 0;
        foreach (Instruction instruction in instructions)
        {
            instruction.Offset = offset;
            offset += instruction.GetSize();
        }

        // Earlier instructions have their final offsets, and later ones still lack the bytes that have been saved.
        int saved = 0;
        foreach (Instruction instruction in instructions)
        {
            instruction.Offset -= saved;
            if (IsLongJump(instruction) && instruction.Operand is Instruction { Offset: var target })
            {
                int distance = (target > instruction.Offset ? target - saved : target) - instruction.Offset - instruction.GetSize();
                if (distance is >= sbyte.MinValue and <= sbyte.MaxValue)
                {
                    instruction.OpCode = ShortJumps[instruction.OpCode.Code];
                    saved += sizeof(int) - sizeof(sbyte);
                }
            }
        }
    }

    private static bool IsLongJump(Instruction instruction) => instruction.OpCode.OperandType == OperandType.InlineBrTarget;
}
