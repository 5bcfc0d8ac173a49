// Optimized code drops a local after its last use, and the runtime optimizes a method after some dozens of calls. So a requested collection
// would break a weak reference in later runs that it has left in the first. A test is usually called once, and so loses no speed if it
// keeps its first code. That does not hold for other assemblies.

using Mono.Cecil;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>The methods of a test assembly that call <c>GC.Collect</c>, directly or through each other.</summary>
internal static class CollectingMethods
{
    public static void KeepUnoptimized(MethodDefinition[] methods)
    {
        ILookup<string, MethodDefinition> callers = methods
            .SelectMany(static one => one.Body.Instructions.Select(static call => call.Operand).OfType<MethodReference>(), Pair)
            .ToLookup(static pair => pair.Called, static pair => pair.Caller);
        HashSet<string> seen = ["System.GC.Collect"];
        for (var next = new Queue<string>(seen); next.TryDequeue(out string? called);)
        {
            foreach (MethodDefinition caller in callers[called])
            {
                caller.NoOptimization = true;
                if (seen.Add(NameOf(caller)))
                {
                    next.Enqueue(NameOf(caller));
                }
            }
        }
    }

    private static (MethodDefinition Caller, string Called) Pair(MethodDefinition caller, MethodReference called) =>
        (caller, NameOf(called));

    private static string NameOf(MethodReference method) => $"{method.DeclaringType.GetElementType().FullName}.{method.Name}";
}
