using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;
using SimGraph.InterceptionPatcher.Accesses;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>
/// Recognizes calls on collections, which are switch points, and shows the checks of static state and of stops which
/// of them change a generic collection. The race detector has <see cref="FrameworkCalls"/> instead.
/// </summary>
internal static class CollectionCall
{
    private const string Generic = "System.Collections.Generic";

    private static readonly HashSet<string> Unsynchronized = new(StringComparer.Ordinal)
    {
        "Dictionary`2", "HashSet`1", "LinkedList`1", "List`1", "OrderedDictionary`2", "PriorityQueue`2", "Queue`1", "SortedDictionary`2",
        "SortedList`2", "SortedSet`1", "Stack`1", "ICollection`1", "IDictionary`2", "IList`1", "IReadOnlyDictionary`2", "ISet`1",
    };

    private static readonly string[] Writes =
    [
        "Add", "Clear", "Dequeue", "Enqueue", "ExceptWith", "Insert", "IntersectWith", "Pop", "Push", "Remove", "Reverse", "Sort",
        "TryAdd", "TryDequeue", "TryPop", "UnionWith",
    ];

    /// <summary>Whether the method belongs to any collection of the framework, including the concurrent ones.</summary>
    public static bool Is(MethodReference called) =>
        called is { HasThis: true, Name: not ".ctor", DeclaringType: { } owner }
        && owner.Namespace.StartsWith("System.Collections", StringComparison.Ordinal)
        && owner.Namespace is not ("System.Collections.Immutable" or "System.Collections.Frozen")
        && !Array.Exists(["KeyValuePair", "Comparer", "Enumerator"], part => owner.Name.Contains(part, StringComparison.Ordinal));

    /// <summary>Whether only the detector's point gets the label. A steered run must pause there to show a conflict.</summary>
    public static bool IsNamedByDetector(Instruction call) =>
        call.Operand is MethodReference { DeclaringType.Namespace: not (Generic or "System.Collections.Concurrent") } called && Is(called);

    /// <summary>
    /// Returns code that passes the collection to the simulator and leaves the stack unchanged. Returns null for other calls, and for
    /// properties such as <c>Count</c>, which programs commonly read without a lock.
    /// </summary>
    public static Instruction[]? Show(ILProcessor il, HookType hook, Instruction call)
    {
        if (call.Operand is not MethodReference { HasThis: true, IsGenericInstance: false, Name: not ".ctor" } called
            || called.DeclaringType is not GenericInstanceType { Namespace: Generic } owner || !Unsynchronized.Contains(owner.Name)
            || (called.Name.StartsWith("get_", StringComparison.Ordinal) && !called.HasParameters)
            || call.Previous?.OpCode.OpCodeType == OpCodeType.Prefix)
        {
            return null;
        }

        VariableDefinition[] arguments =
            [.. called.Parameters.Select(one => new VariableDefinition(StackTypes.Close(one.ParameterType, called)))];
        var collection = new VariableDefinition(il.Body.Method.Module.TypeSystem.Object);
        Array.ForEach([.. arguments, collection], il.Body.Variables.Add);
        ThreadCall kind = IsWrite(called) ? ThreadCall.WriteCollection : ThreadCall.ReadCollection;
        return
        [
            .. Enumerable.Reverse(arguments).Select(one => il.Create(OpCodes.Stloc, one)),
            il.Create(OpCodes.Dup),
            il.Create(OpCodes.Stloc, collection),
            .. il.Notify(hook, kind, MemoryHook.Take(collection)),
            .. arguments.SelectMany(MemoryHook.Take),
        ];
    }

    // Threads may safely replace different elements of a list, as in Parallel.For. SortedSet.Reverse only enumerates.
    private static bool IsWrite(MethodReference called) => (called.DeclaringType.Name, called.Name) switch
    {
        ("List`1" or "IList`1", "set_Item") or ("SortedSet`1", "Reverse") => false,
        (_, "set_Item") => true,
        (_, var name) => Array.Exists(Writes, start => name.StartsWith(start, StringComparison.Ordinal)),
    };
}
