// Inspects assemblies before Coyote rewrites them, and finds code that would break. It reads IL because the cause is often invisible in the
// source: an overload that the compiler chose, the builder of an async method, or a value that is passed on without being stored.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Finds refused forms.</summary>
/// <param name="rewritten">Names of all assemblies that are rewritten.</param>
/// <param name="except">Namespaces whose code no scenario runs. Nested namespaces are excluded too.</param>
internal sealed class AssemblyReview(IEnumerable<string> rewritten, IReadOnlyList<string> except)
{
    private readonly RefusedForm[] _forms =
        [.. RefusedForms.All, RefusedForms.UnstoredValueTask(rewritten.ToHashSet(StringComparer.Ordinal))];

    /// <summary>Returns the findings in an assembly, without duplicates.</summary>
    internal IReadOnlyList<Finding> Review(string path)
    {
        using ModuleDefinition module = ModuleDefinition.ReadModule(
            path,
            new ReaderParameters { ReadSymbols = true, SymbolReaderProvider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false) });
        return [.. module.GetTypes().Where(type => !IsExcepted(type)).SelectMany(static type => type.Methods).SelectMany(Review)
            .Distinct()];
    }

    private IEnumerable<Finding> Review(MethodDefinition method)
    {
        if (!method.HasBody)
        {
            yield break;
        }

        foreach (Instruction instruction in method.Body.Instructions)
        {
            if (instruction.Operand is not MethodReference named)
            {
                continue;
            }

            foreach (RefusedForm form in _forms.Where(form => form.Matches(instruction, named)))
            {
                SequencePoint? point = PointOf(method, instruction.Offset) ?? PointOf(BodyOf(method), 0);
                yield return new Finding(
                    form, NameOf(method), point?.Document.Url ?? method.Module.Name, point?.StartLine ?? 0, point?.StartColumn ?? 0);
            }
        }
    }

    private bool IsExcepted(TypeDefinition type)
    {
        while (type.DeclaringType is not null)
        {
            type = type.DeclaringType;
        }

        return except.Any(name => type.Namespace == name || type.Namespace.StartsWith(name + '.', StringComparison.Ordinal));
    }

    internal static SequencePoint? PointOf(MethodDefinition? method, int offset)
    {
        IEnumerable<SequencePoint> points = method?.DebugInformation.SequencePoints.Where(static point => !point.IsHidden) ?? [];
        return points.LastOrDefault(point => point.Offset <= offset) ?? points.FirstOrDefault();
    }

    /// <summary>Finds the MoveNext method that holds the source lines of an async method or iterator.</summary>
    private static MethodDefinition? BodyOf(MethodDefinition method) => method.CustomAttributes
        .Where(static attribute => attribute.AttributeType.Name.EndsWith("StateMachineAttribute", StringComparison.Ordinal))
        .Select(static attribute => (attribute.ConstructorArguments[0].Value as TypeReference)?.Resolve())
        .SelectMany(static machine => machine?.Methods ?? [])
        .FirstOrDefault(static one => one.Name == "MoveNext");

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
