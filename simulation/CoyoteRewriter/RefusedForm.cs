using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.CoyoteRewriter;

/// <summary>A code pattern that is not allowed in rewritten assemblies.</summary>
/// <param name="Name">The pattern's name in error messages.</param>
/// <param name="Harm">The kind of failure that it causes.</param>
/// <param name="Why">An explanation of the failure.</param>
/// <param name="Instead">The recommended alternative.</param>
/// <param name="Matches">Whether an instruction that references a method matches the pattern.</param>
internal sealed record RefusedForm(string Name, Harm Harm, string Why, string Instead, Func<Instruction, MethodReference, bool> Matches)
{
    /// <summary>Matches every method of a type.</summary>
    internal static RefusedForm OfType(string type, Harm harm, string why, string instead) =>
        new(type, harm, why, instead, (_, method) => TypeOf(method) == type);

    /// <summary>Matches all overloads of a member, or only those that <paramref name="form"/> accepts.</summary>
    internal static RefusedForm OfMember(
        string type, string member, Harm harm, string why, string instead, Func<MethodReference, bool>? form = null) => new(
        $"{type}.{member}",
        harm,
        why,
        instead,
        (instruction, method) => method.Name == member && (TypeOf(method) == type || TypeOf(method) == type + "`1")
            && (member != ".ctor" || instruction.OpCode == OpCodes.Newobj) && (form is null || form(method)));

    /// <summary>The name of the method's declaring type, without type arguments.</summary>
    internal static string TypeOf(MethodReference method) => method.DeclaringType.GetElementType().FullName;
}
