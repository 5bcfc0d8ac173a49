using Mono.Cecil;

namespace SimGraph.Hosting.Patching;

/// <summary>
/// Compares the binary signatures of a framework call and its handler: the sizes of arguments, and the fields of the structures that they
/// point to.
/// </summary>
internal static class CallShape
{
    private const string Pointer = "pointer";

    public static string OfHandler(MethodDefinition handler) => string.Join(", ", Shapes(handler, handler.Parameters.Count - 1));

    /// <summary>Describes the mismatch, or returns null if the handler matches the call.</summary>
    public static string? Difference(MethodDefinition call, MethodDefinition handler)
    {
        string[] callShapes = Shapes(call, call.Parameters.Count);
        string[] handlerShapes = Shapes(handler, handler.Parameters.Count - 1);

        return callShapes.Length == handlerShapes.Length && callShapes.Zip(handlerShapes).All(pair => Fits(pair.First, pair.Second)) ? null
            : $"{call.PInvokeInfo.EntryPoint} of {call.Module.Name} has ({string.Join(", ", callShapes)}), "
                + $"and its handler ({string.Join(", ", handlerShapes)})";
    }

    /// <summary>A handler need not declare the fields of a structure that it only passes on.</summary>
    private static bool Fits(string argument, string handled)
        => argument == handled || (handled == Pointer && argument.StartsWith(Pointer, StringComparison.Ordinal));

    /// <summary>The return type comes first.</summary>
    private static string[] Shapes(MethodDefinition method, int parameters)
    {
        IEnumerable<TypeReference> arguments = method.Parameters.Take(parameters).Select(parameter => parameter.ParameterType);
        return [.. arguments.Prepend(method.ReturnType).Select(OfArgument)];
    }

    private static string OfArgument(TypeReference type)
        => type is PointerType pointer
            && pointer.ElementType.Resolve() is { IsValueType: true, IsPrimitive: false, IsEnum: false, HasFields: true } structure
            ? $"{Pointer} to {{{Fields(structure)}}}"
            : OfField(type);

    private static string OfField(TypeReference type)
    {
        if (type.IsPointer || type.IsByReference || type.IsFunctionPointer
            || type.MetadataType is MetadataType.IntPtr or MetadataType.UIntPtr)
        {
            return Pointer;
        }

        // An inline array has the same shape as a fixed buffer.
        if (type is GenericInstanceType array && array.Name.StartsWith("InlineArray", StringComparison.Ordinal))
        {
            return OfField(array.GenericArguments[0]);
        }

        return type.Resolve() is { IsValueType: true, IsPrimitive: false, HasFields: true } value ? Fields(value)
            : type.MetadataType switch
        {
            MetadataType.UInt64 => nameof(Int64),
            MetadataType.UInt32 => nameof(Int32),
            MetadataType.UInt16 => nameof(Int16),
            MetadataType.SByte => nameof(Byte),
            _ => type.Name,
        };
    }

    private static string Fields(TypeDefinition structure) =>
        string.Join(" ", structure.Fields.Where(field => !field.IsStatic).Select(field => OfField(field.FieldType)));
}
