using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Finds the structs that contain synchronization, such as <c>SpinLock</c>. The detector needs their owners.</summary>
internal sealed class SynchronizedStructs
{
    private readonly Dictionary<TypeDefinition, bool> _known = [];

    public static bool IsStruct(TypeReference type) => type is { IsValueType: true, IsPrimitive: false };

    /// <summary>Returns true if the type is an enum, or in an assembly that is missing.</summary>
    public bool Contains(TypeReference type)
    {
        // An atomic operation of another type may use an enum.
        if (StackTypes.Resolve(type.Resolve) is not { IsEnum: false } definition)
        {
            return true;
        }

        if (_known.TryAdd(definition, false))
        {
            _known[definition] = definition.Fields.Any(field => !field.IsStatic && IsSynchronized(field.FieldType))
                || definition.Methods.Any(static method => method.HasBody && method.Body.Instructions.Any(CallsThreading));
        }

        return _known[definition];
    }

    private static bool CallsThreading(Instruction call) => call.Operand is MethodReference { DeclaringType.Namespace: "System.Threading" };

    // The only modifier that a field has is that of "volatile".
    private bool IsSynchronized(TypeReference field) => field is RequiredModifierType
        || (IsStruct(field) && StackTypes.Resolve(field.Resolve) is not { IsEnum: true } && Contains(field));
}
