using System.Buffers.Binary;
using System.Reflection;
using System.Reflection.Emit;

namespace SimGraph.Simulation.Kernel;

/// <summary>Reads which members the IL of a method uses.</summary>
internal static class UsedMembers
{
    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes).GetFields()
        .Select(static field => (OpCode)field.GetValue(null)!).ToDictionary(static code => code.Value);

    /// <summary>The instructions that name a method, a field or a type, each with that member.</summary>
    public static IEnumerable<(OpCode Code, MemberInfo Member)> UsesOf(MethodBase method, Func<OperandType, bool> isWanted) =>
        InstructionsOf(method, Range.All, isWanted).Where(static one => one.Member is not null)!;

    /// <summary>The instructions in a range of bytes. Only those with a wanted kind of operand have their member.</summary>
    public static IEnumerable<(OpCode Code, MemberInfo? Member)> InstructionsOf(
        MethodBase method, Range range, Func<OperandType, bool> isWanted)
    {
        byte[] code = IfLoadable(method.GetMethodBody)?.GetILAsByteArray()?[range] ?? [];
        foreach ((OpCode instruction, int at) in Decode(code))
        {
            bool resolves = instruction.OperandType is OperandType.InlineMethod or OperandType.InlineField or OperandType.InlineType
                && isWanted(instruction.OperandType);
            yield return (instruction, resolves ? Resolve(method, BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at))) : null);
        }
    }

    /// <summary>Whether a method has a loop that may be endless: one that neither counts nor enumerates a collection.</summary>
    public static bool HasOpenLoop(MethodBase method)
    {
        byte[] code = IfLoadable(method.GetMethodBody)?.GetILAsByteArray() ?? [];
        bool isBounded = false;
        foreach ((OpCode instruction, int at) in Decode(code))
        {
            int Operand() => instruction.OperandType == OperandType.ShortInlineBrTarget ? (sbyte)code[at]
                : BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at));
            string name = instruction.Name!.Split('.')[0];
            if (instruction.OperandType is OperandType.ShortInlineBrTarget or OperandType.InlineBrTarget && Operand() < 0
                && (name is "br" or "leave" || !(isBounded || name is "blt" or "ble" or "bgt" or "bge")))
            {
                return true;
            }

            // A debug build passes the condition through a variable.
            isBounded = name switch
            {
                "clt" or "cgt" => true,
                "call" => Resolve(method, Operand()) is { Name: "MoveNext" },
                "stloc" or "ldloc" or "ldc" or "ceq" => isBounded,
                _ => false,
            };
        }

        return false;
    }

    /// <summary>The instructions in some IL, each with the offset of its operand.</summary>
    public static IEnumerable<(OpCode Code, int Operand)> Decode(byte[] code)
    {
        for (int at = 0; at < code.Length;)
        {
            OpCode instruction = Codes[code[at++] == 0xFE ? (short)(0xFE00 | code[at++]) : code[at - 1]];
            yield return (instruction, at);
            at += instruction.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BinaryPrimitives.ReadInt32LittleEndian(code.AsSpan(at))),
                _ => 4,
            };
        }
    }

    private static MemberInfo? Resolve(MethodBase user, int token) => IfLoadable(() => user.Module.ResolveMember(
        token, user.DeclaringType?.GetGenericArguments(), user.IsGenericMethod ? user.GetGenericArguments() : null));

    /// <summary>Returns null for code that needs a missing assembly, and so cannot run either.</summary>
    public static T? IfLoadable<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is IOException or TypeLoadException or MissingMemberException or BadImageFormatException)
        {
            return null;
        }
    }
}
