// Creating a LINQ query reads no element. It still counts as a read, because the framework may enumerate the query unseen. That guess is
// wrong for a method that prepares a query, and then runs it under a lock.

using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Recognizes the calls that only wrap a collection.</summary>
internal static class DeferredViews
{
    public static bool IsCreatedBeforeLock(Instruction call)
    {
        if (call.Operand is not MethodReference called || !CreatesView(called))
        {
            return false;
        }

        for (Instruction? next = call.Next; next is not null; next = next.Next)
        {
            if (next.Operand is MethodReference later && TakesLock(later))
            {
                return true;
            }
        }

        return false;
    }

    private static bool CreatesView(MethodReference called) => called.DeclaringType.Namespace switch
    {
        "System.Linq" => called.ReturnType.Name is "IEnumerable`1" or "IOrderedEnumerable`1" or "IQueryable`1",
        "System.Collections.Generic" => called.Name is "AsReadOnly" or "get_Keys" or "get_Values",
        _ => false,
    };

    private static bool TakesLock(MethodReference called) => called.DeclaringType.Namespace == "System.Threading"
        && (called.Name.Contains("Enter", StringComparison.Ordinal) || called.Name.StartsWith("Wait", StringComparison.Ordinal));
}
