using Mono.Cecil;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>
/// Removes the constants and default values whose type is an enum of a missing assembly. Packages with optional dependencies have them.
/// They cannot be written without the enum, and running code never reads them.
/// </summary>
internal static class MissingConstants
{
    public static void Remove(ModuleDefinition module)
    {
        foreach (TypeDefinition type in module.GetTypes())
        {
            foreach (FieldDefinition field in type.Fields.Where(static field => field.IsLiteral && IsMissing(field.FieldType)).ToArray())
            {
                type.Fields.Remove(field);
            }

            foreach (ParameterDefinition parameter in type.Methods.SelectMany(static method => method.Parameters)
                .Where(static parameter => parameter.HasDefault && IsMissing(parameter.ParameterType)))
            {
                (parameter.HasConstant, parameter.HasDefault) = (false, false);
            }
        }
    }

    private static bool IsMissing(TypeReference type)
    {
        // A nullable enum is written as the enum itself.
        type = type is GenericInstanceType { Name: "Nullable`1" } nullable ? nullable.GenericArguments[0] : type.GetElementType();
        try
        {
            return type.MetadataType == MetadataType.ValueType && type.Resolve() is null;
        }
        catch (AssemblyResolutionException)
        {
            return true;
        }
    }
}
