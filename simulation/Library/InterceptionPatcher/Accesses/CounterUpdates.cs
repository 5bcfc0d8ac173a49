// Programs read and reset atomic counters with plain accesses on purpose. But "count++" loses updates, even if the field is volatile or
// all other threads use Interlocked.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Finds the updates of fields that are only partly atomic. Create it before the module is changed.</summary>
internal sealed class CounterUpdates
{
    private const int DistanceMax = 8;

    private readonly HashSet<(string, string)> _atomic = [];
    private readonly HashSet<(string, string)> _divided = [];

    public CounterUpdates(ModuleDefinition module)
    {
        IEnumerable<MethodDefinition> methods = module.GetTypes().SelectMany(static type => type.Methods).Where(static one => one.HasBody);
        foreach (Instruction access in methods.SelectMany(static method => method.Body.Instructions))
        {
            if (BeginsAtomicUpdate(access))
            {
                _atomic.Add(FieldOf(access));
            }
            else if (StoreAfter(access) is not null)
            {
                _divided.Add(FieldOf(access));
            }
        }
    }

    /// <summary>Returns the update that an instruction begins, with the instruction after which a report names it.</summary>
    public (MemoryEvent Kind, Instruction Named)? At(Instruction access)
    {
        if (BeginsAtomicUpdate(access) && _divided.Contains(FieldOf(access)))
        {
            return (MemoryEvent.AtomicUpdate, access);
        }

        if (StoreAfter(access) is { } store && (store.Previous.OpCode.Code == Code.Volatile || _atomic.Contains(FieldOf(access))))
        {
            return (MemoryEvent.Update, store);
        }

        return null;
    }

    private static (string, string) FieldOf(Instruction access)
    {
        var field = (FieldReference)access.Operand;
        return (field.DeclaringType.Name, field.Name);
    }

    private static bool BeginsAtomicUpdate(Instruction access) => access.OpCode.Code is Code.Ldflda or Code.Ldsflda
        && Following(access).Select(static next => next.Operand).OfType<MethodReference>().FirstOrDefault()
            is { DeclaringType.Name: nameof(Interlocked), Name: "Increment" or "Decrement" or "Add" };

    private static Instruction? StoreAfter(Instruction load)
    {
        if (load.OpCode.Code is not (Code.Ldfld or Code.Ldsfld))
        {
            return null;
        }

        bool computes = false;
        foreach (Instruction next in Following(load))
        {
            computes |= next.OpCode.Code is Code.Add or Code.Sub or Code.Add_Ovf or Code.Sub_Ovf;
            if (next.OpCode.Code is Code.Stfld or Code.Stsfld)
            {
                return computes && FieldOf(next) == FieldOf(load) ? next : null;
            }
        }

        return null;
    }

    private static IEnumerable<Instruction> Following(Instruction start)
    {
        Instruction next = start.Next;
        for (int i = 0; i < DistanceMax && next.OpCode.FlowControl is FlowControl.Next or FlowControl.Call or FlowControl.Meta; i++)
        {
            yield return next;
            next = next.Next;
        }
    }
}
