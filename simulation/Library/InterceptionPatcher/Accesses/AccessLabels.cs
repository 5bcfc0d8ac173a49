// The line of a stack frame is imprecise in optimized code, and a frame does not name the field. So the rewriter records both.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Rules.Coverage;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Describes the accesses of a module, such as "read `count` at Cart.cs:31", or without symbols "at Cart.Add".</summary>
internal sealed class AccessLabels
{
    private int _characters;

    public bool IsFull => _characters >= CheckLimits.SiteCharacters.Max;

    /// <summary>Call before the method is changed. Instructions without a source line, or beyond the limit, get no label.</summary>
    public Dictionary<Instruction, string> Of(MethodDefinition method, Instruction[] accesses)
    {
        var labels = new Dictionary<Instruction, string>();
        if (accesses.Length == 0)
        {
            return labels;
        }

        SequencePoint[] lines = [.. method.DebugInformation.SequencePoints.Where(static point => !point.IsHidden)];
        foreach (Instruction access in accesses)
        {
            if (!IsFull && (method.Module.HasSymbols ? LineOf(access, lines) : PlaceOf(method)) is { } place)
            {
                _characters += (labels[access] = $"{Describe(access)} at {place}").Length;
            }
        }

        return labels;
    }

    private static string? LineOf(Instruction access, SequencePoint[] lines) =>
        Array.FindLast(lines, point => point.Offset <= access.Offset) is { Document.Url: var path } line
            ? $"{path[(path.LastIndexOfAny(['/', '\\']) + 1)..]}:{line.StartLine}" : null;

    private static string PlaceOf(MethodDefinition method) =>
        string.Join('.', AccessPoints.NameOf(method).Split('.', StringSplitOptions.RemoveEmptyEntries).TakeLast(2));

    private static string Describe(Instruction access) => (access.OpCode.Code, access.Operand) switch
    {
        (Code.Ldfld or Code.Ldsfld, FieldReference field) => $"read `{NameOf(field)}`",
        (Code.Stfld or Code.Stsfld, FieldReference field) => $"wrote `{NameOf(field)}`",
        (_, FieldReference field) => $"used `{NameOf(field)}`",
        (Code.Newobj, MethodReference called) => $"called `new {called.DeclaringType.Name.Split('`')[0]}`",
        (_, MethodReference called) => $"called `{called.DeclaringType.Name.Split('`')[0]}.{called.Name}`",
        (Code.Ldelema, _) => "used an array element",
        ((>= Code.Ldelem_I1 and <= Code.Ldelem_Ref) or Code.Ldelem_Any, _) => "read an array element",
        ((>= Code.Stelem_I and <= Code.Stelem_Ref) or Code.Stelem_Any, _) => "wrote an array element",
        ((>= Code.Ldind_I1 and <= Code.Ldind_Ref) or Code.Ldobj, _) => "read through a reference",
        _ => "wrote through a reference",
    };

    // The compiler names the field of a property or a captured parameter "<Name>...".
    private static string NameOf(FieldReference field) =>
        field.Name.StartsWith('<') && field.Name.IndexOf('>', StringComparison.Ordinal) is > 1 and var end ? field.Name[1..end]
        : field.Name.EndsWith("__this", StringComparison.Ordinal) ? "this"
        : field.Name;
}
