// A library creates a converter or an attribute of the program by reflection, and keeps it in a plain field for all threads. In .NET, that
// store publishes the object. Reporting all plain stores of references would be too slow, and would order unrelated work.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Editing;

namespace SimGraph.InterceptionPatcher.Accesses;

/// <summary>Finds the fields in which a library may cache objects that it has created by reflection.</summary>
internal static class ReflectedFields
{
    /// <summary>Returns the references that are stored by a method that creates such an object, itself or through one callee.</summary>
    public static IEnumerable<FieldReference> In(MethodDefinition[] methods)
    {
        HashSet<(string, string)> creators = [.. methods.Where(static method => CalleesOf(method).Any(Creates)).Select(NameOf)];
        return
            from method in creators.Count == 0 ? [] : methods
            where !method.IsConstructor && CalleesOf(method).Any(called => Creates(called) || creators.Contains(NameOf(called)))
            from store in method.Body.Instructions
            where store is { OpCode.Code: Code.Stfld or Code.Stsfld, Operand: FieldReference field } && MayBeShared(field)
            select (FieldReference)store.Operand;
    }

    private static (string Type, string Method) NameOf(MethodReference method) => (method.DeclaringType.Name, method.Name);

    private static IEnumerable<MethodReference> CalleesOf(MethodDefinition method) =>
        CodeInsertion.Callees(method).Select(static call => (MethodReference)call.Operand);

    private static bool Creates(MethodReference called) => NameOf(called)
        is ("Activator", "CreateInstance") or ("ConstructorInfo", "Invoke") or (_, "GetCustomAttribute" or "GetCustomAttributes");

    // The compiler's classes hold local variables and cached delegates.
    private static bool MayBeShared(FieldReference field) => !field.DeclaringType.Name.StartsWith('<') && !field.FieldType.IsValueType
        && field.FieldType.MetadataType is MetadataType.Class or MetadataType.Object or MetadataType.Array or MetadataType.GenericInstance;
}
