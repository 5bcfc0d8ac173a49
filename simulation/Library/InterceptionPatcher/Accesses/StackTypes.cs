using Mono.Cecil;
using Mono.Cecil.Cil;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Finds the types of the values that instructions use.</summary>
internal static class StackTypes
{
    /// <summary>Replaces the type parameters in a part of a member's signature with the type arguments of the reference.</summary>
    public static TypeReference Close(TypeReference type, MemberReference member)
    {
        switch (type)
        {
            case GenericParameter parameter:
                MemberReference owner = parameter.Type == GenericParameterType.Method ? member : member.DeclaringType;
                return (owner as IGenericInstance)?.GenericArguments[parameter.Position] ?? type;
            case IModifierType modified:
                return Close(modified.ElementType, member);
            case ByReferenceType reference:
                return new ByReferenceType(Close(reference.ElementType, member));
            case PointerType pointer:
                return new PointerType(Close(pointer.ElementType, member));
            case ArrayType { ContainsGenericParameter: true } array:
                return new ArrayType(Close(array.ElementType, member), array.Rank);
            case GenericInstanceType open:
                var closed = new GenericInstanceType(open.ElementType);
                open.GenericArguments.ToList().ForEach(argument => closed.GenericArguments.Add(Close(argument, member)));
                return closed;
            default:
                return type;
        }
    }

    /// <summary>A reference to a type of another module says so only if it comes from a signature.</summary>
    public static bool IsStruct(TypeReference type) =>
        type.IsValueType || (type is not (TypeSpecification or GenericParameter) && Resolve(type.Resolve) is not { IsValueType: false });

    /// <summary>Returns null for a member of an optional dependency that is missing.</summary>
    public static T? Resolve<T>(Func<T> resolve)
        where T : class
    {
        try
        {
            return resolve();
        }
        catch (AssemblyResolutionException)
        {
            return null;
        }
    }

    /// <summary>For an instruction without macros that pushes a struct or its address. Returns false if in doubt.</summary>
    public static bool PushesAddress(Instruction? instruction) => (instruction?.OpCode.Code, instruction?.Operand) switch
    {
        (Code.Ldflda or Code.Ldsflda or Code.Ldelema, _) => true,
        (Code.Dup, _) => PushesAddress(instruction!.Previous),
        (Code.Ldarg, ParameterDefinition parameter) => parameter.Index < 0 || parameter.ParameterType.IsByReference,
        (Code.Ldloc, VariableDefinition local) => local.VariableType.IsByReference,
        (Code.Call or Code.Callvirt, MethodReference called) => called.ReturnType.IsByReference,
        _ => false,
    };

    /// <summary>The value that an instruction stores in an array or through an address; null for any other instruction.</summary>
    public static TypeReference? StoredBy(Instruction instruction, TypeSystem types) => instruction.OpCode.Code switch
    {
        Code.Stelem_I1 or Code.Stelem_I2 or Code.Stelem_I4 or Code.Stind_I1 or Code.Stind_I2 or Code.Stind_I4 => types.Int32,
        Code.Stelem_I8 or Code.Stind_I8 => types.Int64,
        Code.Stelem_I or Code.Stind_I => types.IntPtr,
        Code.Stelem_R4 or Code.Stind_R4 => types.Single,
        Code.Stelem_R8 or Code.Stind_R8 => types.Double,
        Code.Stelem_Ref or Code.Stind_Ref => types.Object,
        Code.Stelem_Any or Code.Stobj => (TypeReference)instruction.Operand,
        _ => null,
    };
}
