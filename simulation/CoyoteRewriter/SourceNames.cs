using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Names compiled code as its source does, for reports.</summary>
internal static class SourceNames
{
    /// <summary>The file and line of an instruction. Without symbols, the name of its method.</summary>
    internal static string PlaceOf(MethodDefinition method, Instruction instruction)
    {
        IEnumerable<SequencePoint> points = method.DebugInformation.SequencePoints.Where(static point => !point.IsHidden);
        return (points.LastOrDefault(point => point.Offset <= instruction.Offset) ?? points.FirstOrDefault()) is { } found
            ? $"{found.Document.Url.Split('/', '\\')[^1]}:{found.StartLine}"
            : NameOf(method);
    }

    /// <summary>
    /// Returns the method's name in the source. The compiler moves lambdas and async bodies into generated members whose names contain it.
    /// </summary>
    internal static string NameOf(MethodDefinition method)
    {
        TypeDefinition type = method.DeclaringType;
        string name = method.Name;
        while (type.Name.StartsWith('<') && type.DeclaringType is not null)
        {
            name = type.Name.StartsWith("<>", StringComparison.Ordinal) ? name : type.Name;
            type = type.DeclaringType;
        }

        string written = name.TrimStart('<').Split('>')[0];
        return $"{type.Name}.{(written.Length > 0 ? written : name)}";
    }
}
