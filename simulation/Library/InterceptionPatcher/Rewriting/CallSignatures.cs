using Mono.Cecil;
using Mono.Cecil.Rocks;

namespace SimGraph.InterceptionPatcher.Rewriting;

/// <summary>Finds the types that a call of a generic method, or of one in a generic class, takes and returns.</summary>
internal static class CallSignatures
{
    /// <summary>Replaces the type parameters in the signature of a method by the type arguments of a call.</summary>
    public static TypeReference Close(TypeReference type, MethodReference called) => type switch
    {
        GenericParameter parameter =>
            ((IGenericInstance)(parameter.Type == GenericParameterType.Type ? called.DeclaringType : (MemberReference)called))
                .GenericArguments[parameter.Position],
        ByReferenceType reference => new ByReferenceType(Close(reference.ElementType, called)),
        IModifierType modified => Close(modified.ElementType, called),
        ArrayType array => new ArrayType(Close(array.ElementType, called), array.Rank),
        GenericInstanceType generic =>
            generic.ElementType.MakeGenericInstanceType([.. generic.GenericArguments.Select(argument => Close(argument, called))]),
        _ => type,
    };
}
