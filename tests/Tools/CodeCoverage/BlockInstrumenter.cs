using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.Soak.Tools.Mutants.Generic;

namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>
/// Makes each basic block of a module set its flag in a static array. The caller creates the array after loading the module.
/// </summary>
internal static class BlockInstrumenter
{
    public const string FlagsName = "ReachedBlocks";
    private const string Root = "/system/";

    /// <summary>Returns the blocks, in the order of their flags.</summary>
    public static List<CodeBlock> Instrument(ModuleDefinition module)
    {
        TypeSystem types = module.TypeSystem;
        var flags = new FieldDefinition(FlagsName, FieldAttributes.Public | FieldAttributes.Static, new ArrayType(types.Boolean));
        module.Types.Add(new TypeDefinition(string.Empty, FlagsName, TypeAttributes.Sealed, types.Object) { Fields = { flags } });
        var blocks = new List<CodeBlock>();
        foreach (MethodDefinition method in module.GetTypes().SelectMany(static type => type.Methods).Where(SourceMethods.IsWritten))
        {
            (Instruction First, SequencePoint Point)[] starts = [.. StartsOf(method)];
            method.Body.SimplifyMacros();
            foreach ((Instruction first, SequencePoint point) in starts)
            {
                Prepend(method.Body.GetILProcessor(), first, flags, blocks.Count);
                string path = point.Document.Url.Replace('\\', '/');
                string file = path[(path.LastIndexOf(Root, StringComparison.Ordinal) + Root.Length)..];
                blocks.Add(new CodeBlock(file, SourceMethods.NameOf(method), point.StartLine));
            }

            method.Body.OptimizeMacros();
        }

        return blocks;
    }

    // Returns the first instruction of each block that belongs to a statement. Other blocks are compiler-generated, such as those of an
    // await.
    private static IEnumerable<(Instruction, SequencePoint)> StartsOf(MethodDefinition method)
    {
        HashSet<Instruction> targets = [.. method.Body.Instructions
            .SelectMany(static one => one.Operand as Instruction[] ?? (one.Operand is Instruction to ? [to] : []))];
        IDictionary<Instruction, SequencePoint> points = method.DebugInformation.GetSequencePointMapping();
        SequencePoint? point = null;
        bool isNew = true;
        foreach (Instruction instruction in method.Body.Instructions)
        {
            point = points.TryGetValue(instruction, out SequencePoint? own) ? own : point;
            isNew |= targets.Contains(instruction);
            if (isNew && point is { IsHidden: false } && !point.Document.Url.EndsWith(".g.cs", StringComparison.Ordinal))
            {
                isNew = false;
                yield return (instruction, point);
            }

            isNew |= instruction.OpCode.FlowControl is not (FlowControl.Next or FlowControl.Call or FlowControl.Meta);
        }
    }

    // Overwrite the first instruction in place, so that branches and handlers that refer to it remain valid.
    private static void Prepend(ILProcessor code, Instruction first, FieldDefinition flags, int number)
    {
        Instruction moved = code.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (first.OpCode, first.Operand);
        (first.OpCode, first.Operand) = (OpCodes.Ldsfld, flags);
        code.InsertAfter(first, moved);
        code.InsertBefore(moved, code.Create(OpCodes.Ldc_I4, number));
        code.InsertBefore(moved, code.Create(OpCodes.Ldc_I4_1));
        code.InsertBefore(moved, code.Create(OpCodes.Stelem_I1));
    }
}
