using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Answers the questions about types, fields and jumps that several rewriters have.</summary>
internal sealed class CodeFacts
{
    private readonly HashSet<IMetadataScope> _missing = [];

    /// <summary>Whether a test framework or a tool for coverage has added the type.</summary>
    public static bool IsGenerated(TypeDefinition type) => type.DeclaringType is { } outer ? IsGenerated(outer)
        : type.Namespace.Split('.') is ["TUnit" or "Coverlet", ..] or ["Microsoft", "CodeCoverage", ..];

    public static bool IsThreadStatic(FieldDefinition field) =>
        field.CustomAttributes.Any(static attribute => attribute.AttributeType.FullName == "System.ThreadStaticAttribute");

    public static Instruction[] TargetsOf(Instruction jump) => jump.Operand switch
    {
        Instruction target => [target],
        Instruction[] cases => cases,
        _ => [],
    };

    /// <summary>Returns null for a field of an optional dependency that is missing. Its instruction cannot run.</summary>
    public FieldDefinition? Resolve(FieldReference field)
    {
        IMetadataScope scope = field.DeclaringType.Scope;
        try
        {
            return _missing.Contains(scope) ? null : field.Resolve();
        }
        catch (AssemblyResolutionException)
        {
            _missing.Add(scope);
            return null;
        }
    }
}
