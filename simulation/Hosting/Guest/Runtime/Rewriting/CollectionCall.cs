using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>Recognizes calls on collections, and shows the simulator those that may not be thread-safe.</summary>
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

    /// <summary>How a call uses its first argument, if that may be an object that is not thread-safe.</summary>
    public static MemoryEvent? UseOf(MethodReference called, bool isVirtual)
    {
        TypeReference owner = called.DeclaringType;
        if (!called.HasThis)
        {
            bool takesCollection = (owner.Namespace, owner.Name) is ("System.Linq", "Enumerable") or (Generic, "CollectionExtensions")
                && called.Parameters is [{ ParameterType: GenericInstanceType { Namespace: Generic, IsValueType: false } }, ..];
            return !takesCollection ? null : owner.Namespace == Generic && IsWrite(called) ? MemoryEvent.WriteObject
                : MemoryEvent.ReadObject;
        }

        bool isGetter = called.Name.StartsWith("get_", StringComparison.Ordinal);
        bool? writes = (owner.Namespace, owner.Name) switch
        {
            _ when called.Name == ".ctor" => null,
            (Generic, var name) when Unsynchronized.Contains(name) => IsWrite(called),
            (Generic, "IEnumerable`1" or "IReadOnlyCollection`1" or "IReadOnlyList`1" or "IReadOnlySet`1") => false,
            ("", "KeyCollection" or "ValueCollection") when owner.GetElementType().DeclaringType?.Namespace == Generic => false,
            ("System.Collections.ObjectModel", "ReadOnlyCollection`1" or "ReadOnlyDictionary`2") => false,
            ("System.Net.Http", "HttpClient") when called.Name.EndsWith("Async", StringComparison.Ordinal) => false,
            ("System.Net.Http.Headers", "HttpHeaders" or "HttpRequestHeaders" or "HttpHeaderValueCollection`1") =>
                IsWrite(called) || called.Name == "ParseAdd" || called.Name.StartsWith("set_", StringComparison.Ordinal),
            ("System.Security.Cryptography", "HashAlgorithm") when !isGetter => true,

            // Even a query changes its context.
            ("Microsoft.EntityFrameworkCore", "DbContext" or "DbSet`1") when !isGetter => true,
            _ when isGetter && called.ReturnType.Name == "DbSet`1" && !StackTypes.IsStruct(owner) => true,
            ("System.Collections", "ArrayList") => IsWrite(called),
            ("System", "Object") when isVirtual && called.Name == nameof(ToString) => false,
            ("System", "Random") or ("System.Text", "StringBuilder")
                or ("System.IO", "TextWriter" or "StreamWriter" or "StringWriter" or "BinaryWriter" or "Stream" or "MemoryStream") =>
                !isGetter && called.Name is not (nameof(ToString) or "ToArray" or "CopyTo" or "WriteTo" or "GetBuffer" or "GetChunks"),
            _ => null,
        };
        return writes switch
        {
            null => null,
            true => MemoryEvent.WriteObject,
            false => isGetter && !called.HasParameters ? MemoryEvent.PeekObject : MemoryEvent.ReadObject,
        };
    }

    // Threads may safely replace different elements of a list, as in Parallel.For. SortedSet.Reverse only enumerates.
    private static bool IsWrite(MethodReference called) => (called.DeclaringType.Name, called.Name) switch
    {
        ("List`1" or "IList`1" or "ArrayList", "set_Item") or ("SortedSet`1", "Reverse") => false,
        (_, "set_Item") => true,
        (_, var name) => Array.Exists(Writes, start => name.StartsWith(start, StringComparison.Ordinal)),
    };
}
