// The line of a stack frame is imprecise in optimized code, and a frame does not name the field. So the rewriter records both.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Hosting.Guest.Rewriting;

/// <summary>Describes the accesses of one module for reports, such as "read `count` at Cart.cs:31".</summary>
internal sealed class AccessLabels
{
    // All string literals of a module must fit into 16 MB.
    private const int CharactersMax = 3_000_000;

    private int _characters;

    /// <summary>Call before the method is changed. Instructions without a source line, or beyond the limit, get no label.</summary>
    public Dictionary<Instruction, string> Of(MethodDefinition method, Instruction[] accesses)
    {
        var labels = new Dictionary<Instruction, string>();
        if (accesses.Length == 0 || !method.DebugInformation.HasSequencePoints)
        {
            return labels;
        }

        SequencePoint[] lines = [.. method.DebugInformation.SequencePoints.Where(static point => !point.IsHidden)];
        foreach (Instruction access in accesses)
        {
            if (_characters < CharactersMax && Array.FindLast(lines, point => point.Offset <= access.Offset) is { } line)
            {
                string file = line.Document.Url[(line.Document.Url.LastIndexOfAny(['/', '\\']) + 1)..];
                _characters += (labels[access] = $"{Describe(access)} at {file}:{line.StartLine}").Length;
            }
        }

        return labels;
    }

    private static string Describe(Instruction access) => (access.OpCode.Code, access.Operand) switch
    {
        (Code.Ldfld or Code.Ldsfld, FieldReference field) => $"read `{NameOf(field)}`",
        (Code.Stfld or Code.Stsfld, FieldReference field) => $"wrote `{NameOf(field)}`",
        (_, FieldReference field) => $"used `{NameOf(field)}`",
        (_, MethodReference called) => $"called `{called.DeclaringType.Name.Split('`')[0]}.{called.Name}`",
        (Code.Ldelema, _) => "used an array element",
        ((>= Code.Ldelem_I1 and <= Code.Ldelem_Ref) or Code.Ldelem_Any, _) => "read an array element",
        ((>= Code.Stelem_I and <= Code.Stelem_Ref) or Code.Stelem_Any, _) => "wrote an array element",
        ( >= Code.Ldind_I1 and <= Code.Ldind_Ref, _) => "read through a reference",
        _ => "wrote through a reference",
    };

    // The compiler names the field of a property or a captured parameter "<Name>...".
    private static string NameOf(FieldReference field) =>
        field.Name.StartsWith('<') && field.Name.IndexOf('>', StringComparison.Ordinal) is > 1 and var end ? field.Name[1..end]
        : field.Name.EndsWith("__this", StringComparison.Ordinal) ? "this"
        : field.Name;
}
