using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;
using SimGraph.InterceptionPatcher.Editing;
using static Mono.Cecil.Cil.Instruction;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Lets a module report each <c>new Timer</c> whose result it drops. A run has no real garbage collection to find those.</summary>
internal sealed class DroppedTimerPoints(HookBridge bridge)
{
    public void Insert(MethodDefinition method)
    {
        // The constructor with one parameter makes the timer its own state, which keeps it.
        if (method.Body.Instructions.Where(static one => one.OpCode == OpCodes.Newobj
            && one.Operand is MethodReference { DeclaringType.FullName: "System.Threading.Timer", Parameters.Count: > 1 })
            .ToArray() is not ([_, ..] and var timers))
        {
            return;
        }

        var places = new CodePlaces(method);
        method.Body.SimplifyMacros();
        foreach (Instruction timer in Array.FindAll(timers, one => IsDropped(one.Next, method)))
        {
            Instruction[] note = [Create(OpCodes.Dup), Create(OpCodes.Ldstr, places.Of(timer)), bridge.Call(Hook.DropTimer)];
            Array.ForEach([.. Enumerable.Reverse(note)], next => method.Body.GetILProcessor().InsertAfter(timer, next));
        }

        method.Body.UseShortForms();
    }

    // Without optimization, the compiler keeps a variable that nothing reads.
    private static bool IsDropped(Instruction use, MethodDefinition method) => use.OpCode == OpCodes.Pop
        || (use.OpCode == OpCodes.Stloc && method.Body.Instructions.All(one => one.Operand != use.Operand || one.OpCode == OpCodes.Stloc));
}
