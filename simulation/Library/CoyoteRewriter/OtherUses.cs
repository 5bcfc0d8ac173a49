// A package, a file or a stream has no scheduling points inside. Without one before each call, a check and the act on it would be atomic.
// Most of these calls concern nothing shared, so CodeHooks.Use limits how often each line takes a step.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>Recognizes the uses of shared state for which <see cref="SchedulingPoints"/> knows no read or write.</summary>
/// <param name="rewritten">The file names of the assemblies that have scheduling points of their own.</param>
internal sealed class OtherUses(string[] rewritten)
{
    internal UnsafeCalls Unsafe { get; } = new();

    /// <summary>What the instruction does, in the words of a report. Null if it needs no scheduling point.</summary>
    internal string? ActionOf(MethodDefinition method, Instruction instruction) => instruction switch
    {
        { OpCode.Code: Code.Stfld, Operand: FieldReference { DeclaringType.Namespace: "System" } field } =>
            $"writes {NameOf(field.DeclaringType)}.{field.Name}",
        { OpCode.Code: not (Code.Call or Code.Callvirt) } => null,

        // The elements of an array with several dimensions are reached through methods.
        { Operand: MethodReference { DeclaringType.IsArray: true } } => $"uses an element in {SourceNames.NameOf(method)}",
        { Operand: MethodReference called } when LeavesRewrittenCode(called) && !IsCoveredOrLocal(called.DeclaringType) =>
            $"calls {NameOf(called.DeclaringType)}.{called.Name.Split('_', 2)[^1]}",
        _ => null,
    };

    private static string NameOf(TypeReference type) => type.Name.Split('`')[0];

    // These namespaces have values, queries and the compiler's helpers, or else objects whose calls have scheduling points already.
    private static bool IsCoveredOrLocal(TypeReference type) => type.GetElementType().DeclaringType is { } outer ? IsCoveredOrLocal(outer)
        : type.Namespace.Split('.') is ["System"] or ["Microsoft", "Coyote", ..]
            or ["System", "Runtime", "CompilerServices" or "ExceptionServices" or "InteropServices" or "Intrinsics", ..]
            or ["System", "Linq" or "Threading" or "Collections" or "Reflection" or "Numerics" or "Globalization", ..];

    private bool LeavesRewrittenCode(MethodReference called) =>
        called.Name != ".ctor" && !(called.HasThis && called.DeclaringType.IsValueType)
        && called.DeclaringType.Scope is AssemblyNameReference assembly
        && !rewritten.Contains($"{assembly.Name}.dll", StringComparer.OrdinalIgnoreCase);
}
