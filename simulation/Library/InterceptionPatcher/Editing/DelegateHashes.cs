using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace SimGraph.InterceptionPatcher.Editing;

/// <summary>The hash code of a delegate includes the addresses of its type and its method, which differ in each process.</summary>
internal static class DelegateHashes
{
    /// <summary>Leaves only the hash code of the delegate's target.</summary>
    /// <exception cref="MissingMemberException">This version of .NET computes the hash code in another way.</exception>
    public static void RemoveAddresses(ModuleDefinition core)
    {
        MethodBody body = core.GetType("System.Delegate").Methods.Single(static method => method.Name == nameof(GetHashCode)).Body;
        Instruction combine = body.Instructions.FirstOrDefault(
            static call => call.Operand is MethodReference { Name: nameof(HashCode.Combine), Parameters.Count: 2 })
            ?? throw new MissingMemberException("the use of HashCode.Combine in Delegate.GetHashCode");
        body.SimplifyMacros();
        body.GetILProcessor().Precede(combine, Instruction.Create(OpCodes.Pop), Instruction.Create(OpCodes.Pop));
        Instruction moved = combine.Next.Next;
        (moved.OpCode, moved.Operand) = (OpCodes.Ldc_I4_0, null);
        body.OptimizeMacros();
    }
}
