using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.InterceptionPatcher.Editing;

/// <summary>Finds places in existing methods, and adds instructions there.</summary>
internal static class CodeInsertion
{
    /// <summary>Returns the first prefix of an instruction, or else the instruction.</summary>
    public static Instruction StartOf(Instruction instruction) =>
        instruction.Previous is { OpCode.OpCodeType: OpCodeType.Prefix } prefix ? StartOf(prefix) : instruction;

    /// <summary>Inserts code before an instruction and its prefixes. Jumps to the instruction then reach that code.</summary>
    public static void Precede(this ILProcessor il, Instruction next, params Instruction[] inserted)
    {
        next = StartOf(next);
        Instruction moved = il.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (next.OpCode, next.Operand);
        (next.OpCode, next.Operand) = (inserted[0].OpCode, inserted[0].Operand);
        int index = il.Body.Instructions.IndexOf(next);
        foreach (Instruction following in inserted[1..].Append(moved))
        {
            il.InsertAfter(index++, following);
        }
    }

    /// <summary>Creates code that loads an array of the objects that the elements load.</summary>
    public static Instruction[] NewArray(this ILProcessor il, Instruction[][] elements) =>
    [
        il.Create(OpCodes.Ldc_I4, elements.Length), il.Create(OpCodes.Newarr, il.Body.Method.Module.TypeSystem.Object),
        .. elements.SelectMany((element, index) =>
            (Instruction[])[il.Create(OpCodes.Dup), il.Create(OpCodes.Ldc_I4, index), .. element, il.Create(OpCodes.Stelem_Ref)]),
    ];

    public static void InsertFirst(MethodDefinition method, Func<Instruction, IEnumerable<Instruction>> before)
    {
        method.Body.SimplifyMacros();
        Instruction first = method.Body.Instructions[0];
        foreach (Instruction next in before(first))
        {
            method.Body.GetILProcessor().InsertBefore(first, next);
        }

        method.Body.UseShortForms();
    }

    public static IEnumerable<Instruction> Callees(MethodDefinition method) =>
        method.Body.Instructions.Where(static instruction => instruction.OpCode.Code is Code.Call or Code.Callvirt);

    public static Instruction CallOf(MethodDefinition caller, string name) =>
        Callees(caller).FirstOrDefault(call => ((MethodReference)call.Operand).Name == name)
        ?? throw new MissingMethodException($"the call of {name} in {caller.FullName}");

    public static MethodDefinition Find(this ModuleDefinition module, string type, string name, params string[] parameters) =>
        (module.GetType(type)?.Methods ?? []).FirstOrDefault(method => method.Name == name
            && (parameters.Length == 0 || method.Parameters.Select(static one => one.ParameterType.Name).SequenceEqual(parameters)))
        ?? throw new MissingMethodException($"{type}.{name}({string.Join(", ", parameters)})");
}
