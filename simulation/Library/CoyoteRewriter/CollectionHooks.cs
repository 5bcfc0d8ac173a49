using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Rewriting;

namespace SimGraph.CoyoteRewriter;

/// <summary>Reports the collections that a call of .NET uses, as its instance or as arguments, to the package's CollectionCalls.</summary>
internal static class CollectionHooks
{
    private const string Collections = "System.Collections.Generic";

    /// <summary>Whether the call only asks for the number of items, which is as safe as the read of a field.</summary>
    internal static bool Counts(MethodReference called) => called is { Name: "get_Count", DeclaringType.Namespace: Collections }
        or { Name: "Count" or "Any", DeclaringType.FullName: "System.Linq.Enumerable", Parameters.Count: 1 };

    /// <summary>Whether it is a method of a collection that may not overlap a change.</summary>
    internal static bool UsesInstance(MethodReference called) => called is { HasThis: true, Name: not ".ctor" }
        && called.DeclaringType is { IsValueType: false } type && type.Namespace switch
        {
            Collections => true,

            // Some reads of these are safe at any time, such as those of a Hashtable or of SyncRoot.
            "System.Collections" or "System.Collections.ObjectModel" or "System.Collections.Specialized" =>
                Changes(called) && type.Resolve() is { IsInterface: false },
            _ => false,
        };

    // SortedSet.Reverse returns a sequence, and changes nothing.
    internal static bool Changes(MethodReference called) => AccessHooks.Mutates(called)
        || called.Name is "UnionWith" or "ExceptWith" or "IntersectWith" or "SymmetricExceptWith" or "TrimExcess" or "EnsureCapacity"
        || called is { Name: "Reverse", ReturnType.MetadataType: MetadataType.Void };

    internal static string NameOf(MethodReference called) => $"{called.DeclaringType.Name.Split('`')[0]}.{called.Name.TrimStart('.')}";

    /// <summary>The code to insert before the call. It is empty if the call uses no collection.</summary>
    /// <remarks>An object of one of the <paramref name="changed"/> classes counts as a collection too.</remarks>
    internal static Instruction[] For(MethodDefinition method, MethodReference called, string[] changed, Func<string> place)
    {
        bool isOwn = UsesInstance(called);
        ParameterDefinition[] passed = UsesArguments(called) ? [.. called.Parameters.Where(IsCollection)] : [];
        if (!isOwn && passed.Length + changed.Length == 0)
        {
            return [];
        }

        TypeSystem types = method.Module.TypeSystem;
        Instruction[] Report(Instruction load, bool isWrite, string? name = null) =>
        [
            load, Instruction.Create(OpCodes.Ldstr, name ?? NameOf(called)), Instruction.Create(OpCodes.Ldstr, place()),
            CodeEdits.CallHook(method.Module, isWrite ? "ChangeCollection" : "ReadCollection", types.Object, types.String, types.String),
        ];

        // The instance lies on the stack below the arguments.
        VariableDefinition[] arguments =
            [.. called.Parameters.Select(one => new VariableDefinition(CallSignatures.Close(one.ParameterType, called)))];
        Array.ForEach(arguments, method.Body.Variables.Add);
        bool changesFirst = called is { HasThis: false, DeclaringType.Namespace: Collections } && Changes(called);
        return
        [
            .. arguments.Reverse().Select(static one => Instruction.Create(OpCodes.Stloc, one)),
            .. isOwn ? Report(Instruction.Create(OpCodes.Dup), Changes(called)) : [],
            .. changed.SelectMany(type => Report(Instruction.Create(OpCodes.Dup), isWrite: true, $"{type}.{called.Name}")),
            .. passed.SelectMany(one => Report(Instruction.Create(OpCodes.Ldloc, arguments[one.Index]), changesFirst && one.Index == 0)),
            .. arguments.Select(static one => Instruction.Create(OpCodes.Ldloc, one)),
        ];
    }

    // A query such as Where, and a view such as AsReadOnly, read the collection only when they are used.
    private static bool UsesArguments(MethodReference called) =>
        called.DeclaringType.Namespace.Split('.') is ["System", ..] and not [_, "Collections", "ObjectModel"]
        && !called.Name.StartsWith("As", StringComparison.Ordinal)
        && called.ReturnType.Name is not ("IEnumerable`1" or "IOrderedEnumerable`1" or "IAsyncEnumerable`1");

    private static bool IsCollection(ParameterDefinition parameter) =>
        parameter.ParameterType is GenericInstanceType { IsValueType: false, Namespace: Collections } type
        && !type.Name.Contains("Comparer", StringComparison.Ordinal);
}
