using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Recognizes <c>field ??= value</c> and its longer forms, in a method without macros.</summary>
internal static class LazyInitialization
{
    /// <summary>Whether a test of the field for null leads to this store, and its other branch does not.</summary>
    public static bool Is(Instruction store)
    {
        if (store is not { OpCode.Code: Code.Stfld or Code.Stsfld, Operand: FieldReference { FieldType.IsValueType: false } field })
        {
            return false;
        }

        for (Instruction? load = store.Previous; load is not null; load = load.Previous)
        {
            if (load is { OpCode.Code: Code.Ldfld or Code.Ldsfld, Operand: FieldReference read } && read.Name == field.Name
                && BranchesAfter(load) is var (ifNull, otherwise))
            {
                return Reaches(ifNull, store) && !Reaches(otherwise, store);
            }
        }

        return false;
    }

    private static (Instruction IfNull, Instruction Otherwise)? BranchesAfter(Instruction load)
    {
        bool isTrueIfNull = false;
        for (Instruction next = load.Next; ; next = next.Next)
        {
            switch (next.OpCode.Code)
            {
                case Code.Brtrue or Code.Brfalse:
                    var target = (Instruction)next.Operand;
                    bool jumpsIfNull = isTrueIfNull == (next.OpCode.Code == Code.Brtrue);
                    return jumpsIfNull ? (target, next.Next) : (next.Next, target);
                case Code.Ceq or Code.Call when ComparesWithNull(next):
                    isTrueIfNull = !isTrueIfNull;
                    break;
                case Code.Ldloc when next.Operand == next.Previous.Operand:
                case Code.Nop or Code.Dup or Code.Box or Code.Stloc or Code.Ldnull or Code.Cgt_Un:
                    break;
                default:
                    return null;
            }
        }
    }

    private static bool ComparesWithNull(Instruction comparison) => comparison.Previous.OpCode.Code == Code.Ldnull
        && comparison.Operand is null or MethodReference { Name: nameof(ReferenceEquals) or "op_Equality" };

    private static bool Reaches(Instruction start, Instruction goal)
    {
        HashSet<Instruction> seen = [];
        var pending = new Stack<Instruction>([start]);
        while (pending.TryPop(out Instruction? current))
        {
            if (!seen.Add(current))
            {
                continue;
            }

            Array.ForEach(CodeFacts.TargetsOf(current), pending.Push);
            if (current is { Next: { } next, OpCode.FlowControl: not (FlowControl.Branch or FlowControl.Return or FlowControl.Throw) })
            {
                pending.Push(next);
            }
        }

        return seen.Contains(goal);
    }
}
