// A lock statement compiles to: try { Monitor.Enter(gate, ref taken); ... } finally { if (taken) Monitor.Exit(gate); }

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Finds and mutates lock statements.</summary>
internal static class LockSites
{
    public static MutationOperator[] OperatorsAt(MethodDefinition method, Instruction at)
    {
        // Without the lock, Wait and Pulse throw on any schedule.
        if (MonitorCall(at) is not { Name: nameof(Monitor.Enter), Parameters.Count: 2 }
            || BodyOf(method, at).Any(static inner => MonitorCall(inner)?.Name is "Wait" or "Pulse" or "PulseAll"))
        {
            return [];
        }

        return StatementsOf(method, at).Length > 1 ? [MutationOperator.LockRemoved, MutationOperator.LockSplit]
            : [MutationOperator.LockRemoved];
    }

    /// <summary>Drops the call. The flag stays false, so the lock is not released either.</summary>
    public static void Remove(MethodDefinition method, Instruction enter)
    {
        (enter.OpCode, enter.Operand) = (OpCodes.Pop, null);
        method.Body.GetILProcessor().InsertAfter(enter, Instruction.Create(OpCodes.Pop));
    }

    public static void Split(MethodDefinition method, Instruction enter)
    {
        Instruction[] statements = StatementsOf(method, enter);
        Instruction middle = statements[statements.Length / 2];
        var gate = (VariableDefinition)enter.Previous.Previous.Operand;

        // The new code begins in place of the statement's first instruction, because branches may target that.
        var moved = Instruction.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (middle.OpCode, middle.Operand);
        (middle.OpCode, middle.Operand) = (OpCodes.Ldloc, gate);
        ILProcessor il = method.Body.GetILProcessor();
        il.InsertAfter(middle, moved);
        il.InsertBefore(moved, Call(nameof(Monitor.Exit)));
        il.InsertBefore(moved, il.Create(OpCodes.Ldloc, gate));
        il.InsertBefore(moved, Call(nameof(Monitor.Enter)));

        Instruction Call(string name) => il.Create(
            OpCodes.Call,
            new MethodReference(name, method.Module.TypeSystem.Void, MonitorCall(enter)!.DeclaringType)
            {
                Parameters = { new ParameterDefinition(method.Module.TypeSystem.Object) },
            });
    }

    private static MethodReference? MonitorCall(Instruction at) =>
        at.Operand is MethodReference { DeclaringType.Name: nameof(Monitor) } called ? called : null;

    private static IEnumerable<Instruction> BodyOf(MethodDefinition method, Instruction enter)
    {
        // Inner handlers come first.
        ExceptionHandler? handler = method.Body.ExceptionHandlers
            .FirstOrDefault(candidate => candidate.TryStart.Offset <= enter.Offset && enter.Offset < candidate.TryEnd.Offset);
        return method.Body.Instructions.Where(at => at.Offset > enter.Offset && at.Offset < handler?.TryEnd.Offset);
    }

    /// <summary>The first instruction of each statement that is directly in the lock, judging by its indentation.</summary>
    private static Instruction[] StatementsOf(MethodDefinition method, Instruction enter)
    {
        (Instruction At, SequencePoint Point)[] starts =
        [
            .. BodyOf(method, enter).Select(at => (At: at, Point: method.DebugInformation.GetSequencePoint(at)))
                .Where(static start => start.Point is { IsHidden: false } && !IsBrace(start.Point)),
        ];
        int column = starts.Select(static start => start.Point.StartColumn).DefaultIfEmpty().Min();
        return [.. starts.Where(start => start.Point.StartColumn == column).Select(static start => start.At)];
    }

    private static bool IsBrace(SequencePoint point) => point.StartLine == point.EndLine && point.EndColumn == point.StartColumn + 1;
}
