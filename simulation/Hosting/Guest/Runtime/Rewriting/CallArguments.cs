using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.Hosting.Patching;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>The framework reports no accesses, so its use of an argument is reported where the program calls it.</summary>
internal static class CallArguments
{
    public static IEnumerable<(int Parameter, MemoryEvent Kind)> UsesOf(Instruction call)
    {
        if (call is not { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called }
            || CodeInsertion.StartOf(call) != call)
        {
            yield break;
        }

        bool isFirstReported = !called.HasThis && CollectionCall.UseOf(called, isVirtual: false) is not null;
        for (int i = isFirstReported ? 1 : 0; i < called.Parameters.Count; i++)
        {
            TypeReference type = called.Parameters[i].ParameterType;
            if (type.IsArray && CreatesSpan(called))
            {
                yield return (i, MemoryEvent.TakeAddress);
            }
            else if (Enumerates(called, type) || Serializes(called, type))
            {
                yield return (i, MemoryEvent.ReadObject);
            }
        }
    }

    private static bool CreatesSpan(MethodReference called) =>
        called is { DeclaringType: { Namespace: "System", Name: "Span`1" } } or { DeclaringType.Namespace: "System", Name: "AsSpan" };

    // Wrappers only keep their argument, and the compiler fills new lists through CollectionsMarshal.
    private static bool Enumerates(MethodReference called, TypeReference parameter) => IsCollection(parameter)
        && called.DeclaringType.Namespace.Split('.') is ["System", ..] and not ([_, "Runtime", ..] or [.., "ObjectModel"]);

    private static bool Serializes(MethodReference called, TypeReference parameter)
    {
        bool isSerializer = called.DeclaringType.Name switch
        {
            "JsonSerializer" or "JsonConvert" => called.Name.StartsWith("Serialize", StringComparison.Ordinal),
            "Results" or "TypedResults" or "ControllerBase" or "Controller" => called.Name is "Ok" or "Json",
            _ => false,
        };
        return isSerializer && (parameter.MetadataType == MetadataType.Object || IsCollection(StackTypes.Close(parameter, called)));
    }

    private static bool IsCollection(TypeReference type) =>
        type is GenericInstanceType { Namespace: "System.Collections.Generic", IsValueType: false }
        && !type.Name.Contains("Comparer", StringComparison.Ordinal)
        && type.Name != "LinkedListNode`1";
}
