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

        // The name of an explicit implementation begins with its interface. That of its state machine has dashes in place of dots.
        string written = name.TrimStart('<');
        int separator = written.LastIndexOfAny(name.StartsWith('<') ? ['.', '-'] : ['.']);
        written = written[(separator > 0 ? separator + 1 : 0)..].Split('>')[0];
        return $"{type.Name}.{(written.Length > 0 ? written : name)}";
    }
}
