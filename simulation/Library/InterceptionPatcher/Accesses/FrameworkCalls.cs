// An array, a span or a memory that the program passes counts as read in the given range. For a destination, and where a call may stop
// early, as ReadInt32(span) does, only the first element counts. The elements that the call has changed count as written, and the first
// 1,024 are compared. If the call blocks or is asynchronous, only the first counts as written. The framework's locks and atomic
// operations order the program's accesses, except for those that all threads share and that would therefore hide races: the console,
// Regex, Uri, encoders, expression trees, the thread pool and the caches of the runtime.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>
/// The framework reports no accesses, so the program reports the objects that it hands to the framework. What a call does with its receiver
/// depends on the type of that object, so the detector decides it at run time, by the <see cref="MethodKey"/> of the method.
/// </summary>
internal static class FrameworkCalls
{
    /// <summary>The parameter that stands for the receiver.</summary>
    public const int Receiver = -1;

    /// <summary>Whether the type may belong to the framework. Its primitives and its runtime services are left out.</summary>
    public static bool MayUseObjectsOf(TypeReference type)
    {
        while (type.GetElementType().DeclaringType is { } outer)
        {
            type = outer;
        }

        return !type.IsArray && type.Namespace.Split('.') is ["System" or "Microsoft", ..]
            and not (["System", "Threading" or "Reflection", ..] or ["System", "Runtime", "CompilerServices" or "InteropServices", ..]);
    }

    /// <summary>Returns the objects that a call may use. One without a key is enumerated.</summary>
    public static IEnumerable<(int Parameter, MemoryEvent Kind, string? Key)> UsesOf(Instruction call)
    {
        if (call is not { OpCode.Code: Code.Call or Code.Callvirt or Code.Newobj, Operand: MethodReference called }
            || CodeInsertion.StartOf(call) != call)
        {
            yield break;
        }

        if (UseOfReceiver(call, called) is { } kind)
        {
            string key = MemberKeys.Of(called);
            yield return (Receiver, kind, call.OpCode.Code == Code.Call ? MethodKey.OfBase + key : key);
        }

        MethodDefinition? extension = ExtensionOf(called);
        if (extension is not null)
        {
            yield return (0, MemoryEvent.ReadObject, MemberKeys.OfExtension(extension));
        }

        for (int i = extension is null ? 0 : 1; i < called.Parameters.Count; i++)
        {
            TypeReference type = called.Parameters[i].ParameterType;
            if (Enumerates(called, type) || Serializes(called, type))
            {
                yield return (i, MemoryEvent.ReadObject, Key: null);
            }
        }
    }

    private static MemoryEvent? UseOfReceiver(Instruction call, MethodReference called)
    {
        TypeReference owner = called.DeclaringType;
        if (!called.HasThis || called.Name == ".ctor" || owner.IsArray)
        {
            return null;
        }

        // Even a query changes its context.
        bool isGetter = MethodKey.IsGetter(called.Name);
        if (isGetter ? called.ReturnType.Name == "DbSet`1" && !StackTypes.IsStruct(owner) : owner.Name is "DbContext" or "DbSet`1")
        {
            return MemoryEvent.WriteObject;
        }

        bool isCandidate = owner.Name switch
        {
            nameof(Object) => call.OpCode.Code == Code.Callvirt && called.Name == nameof(ToString),
            "DbContext" or "DbSet`1" => false,

            // These calls are frequent, and their objects are immutable or belong to one loop.
            nameof(String) or nameof(Type) or nameof(Array) or nameof(IDisposable) or "IEnumerator" or "IEnumerator`1" => false,
            _ => called.Name != nameof(Action.Invoke) && MayUseObjectsOf(owner) && !StackTypes.IsStruct(owner),
        };
        return !isCandidate ? null : isGetter && !called.HasParameters ? MemoryEvent.PeekObject : MemoryEvent.ReadObject;
    }

    // The operators of LINQ enumerate their sources, if only later.
    private static MethodDefinition? ExtensionOf(MethodReference called)
    {
        bool isCandidate = called is { HasThis: false, DeclaringType.Namespace: not "System.Linq" }
            && called.Parameters is [{ ParameterType: { IsValueType: false } first }, ..]
            && first.MetadataType is MetadataType.Class or MetadataType.GenericInstance
            && MayUseObjectsOf(called.DeclaringType);
        return isCandidate && StackTypes.Resolve(called.Resolve) is { } method
            && method.CustomAttributes.Any(static one => one.AttributeType.Name == "ExtensionAttribute")
            && method.Parameters[0].ParameterType.Name != "IEnumerable`1" ? method : null;
    }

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
