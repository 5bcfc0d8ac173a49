using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Code to insert around an instruction. A method's insertions are all planned first, because each changes its code.</summary>
internal sealed record Insertion(Instruction Target, Instruction[] Before, params Instruction[] After)
{
    private readonly Instruction _start = CodeInsertion.StartOf(Target);

    /// <summary>Of two insertions before one instruction, the later one runs first.</summary>
    public static void Apply(MethodBody body, IReadOnlyList<Insertion> insertions)
    {
        ILProcessor il = body.GetILProcessor();
        foreach (Insertion insertion in insertions.Where(static one => one._start.OpCode != OpCodes.Tail))
        {
            Array.ForEach([.. Enumerable.Reverse(insertion.After)], next => il.InsertAfter(insertion.Target, next));
        }

        foreach (Insertion insertion in insertions.Where(static one => one.Before.Length > 0))
        {
            il.Precede(insertion._start, insertion.Before);
        }
    }
}
