using System.Runtime.CompilerServices;
using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Accesses;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Finds the instructions that the compiler has made of one source method.</summary>
internal static class MethodCode
{
    /// <summary>Returns the instructions of the method, of its state machine, and of its lambdas.</summary>
    public static IEnumerable<Instruction> Of(MethodDefinition method) => PartsOf(method).SelectMany(static part => part.Body.Instructions);

    public static MethodDefinition[] PartsOf(MethodDefinition method)
    {
        List<MethodDefinition> parts = [method];
        for (int i = 0; i < parts.Count; i++)
        {
            parts.AddRange([.. GeneratedFor(parts[i]).Except(parts)]);
        }

        return [.. parts.Where(static part => part.HasBody)];
    }

    /// <summary>Returns the called method if it has code in the caller's module; otherwise null.</summary>
    public static MethodDefinition? OwnCallee(MethodDefinition caller, MethodReference called) =>
        called.DeclaringType.Scope == caller.Module && StackTypes.Resolve(called.Resolve) is { HasBody: true } callee ? callee : null;

    private static IEnumerable<MethodDefinition> GeneratedFor(MethodDefinition method)
    {
        IEnumerable<MethodDefinition> machine =
            from attribute in method.CustomAttributes
            where attribute.AttributeType.Name == nameof(AsyncStateMachineAttribute)
            from part in (attribute.ConstructorArguments[0].Value as TypeReference)?.Resolve()?.Methods ?? []
            select part;
        IEnumerable<MethodDefinition?> lambdas =
            from instruction in method.HasBody ? method.Body.Instructions : []
            where instruction.Operand is MethodReference { Name: ['<', ..] }
            select OwnCallee(method, (MethodReference)instruction.Operand);
        return machine.Concat(lambdas.OfType<MethodDefinition>());
    }
}
