using Mono.Cecil;
using SimGraph.Simulation.Interception.Races.Events;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Gives methods and fields the names by which the race detector knows them.</summary>
internal static class MemberKeys
{
    public static string Of(MethodReference method) => MethodKey.Of(method.Name, method.Parameters.Count);

    public static string OfExtension(MethodDefinition method) =>
        MethodKey.OfExtension(method.Module.Assembly.Name.Name, method.DeclaringType.FullName, Of(method));

    public static string PathTo(string owner, FieldReference field) =>
        FieldPath.To(owner, field.Name, isInline: field.FieldType.GetElementType().IsValueType && !field.FieldType.IsArray);
}
