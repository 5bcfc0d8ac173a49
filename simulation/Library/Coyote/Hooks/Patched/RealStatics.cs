using System.Reflection;
using System.Runtime.InteropServices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Reads the static fields of an assembly that is not rewritten, and runs none of its static constructors for that.</summary>
internal static class RealStatics
{
    private const BindingFlags Declared = BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
    private const int InitializedFlag = 1;

    // No public member tells whether a static constructor has run. The runtime keeps a flag in the word that this field points to.
    private static readonly int StateOffset =
        RuntimeMembers.Field(RuntimeMembers.Type("System.Runtime.CompilerServices.MethodTable"), "AuxiliaryData")
            .GetCustomAttribute<FieldOffsetAttribute>()!.Value;

    internal static IEnumerable<object?> ValuesIn(Assembly assembly) =>
        from type in TypesIn(assembly).OfType<Type>()
        where !type.ContainsGenericParameters && (type.TypeInitializer is null || IsInitialized(type))
        from field in type.GetFields(Declared)
        where !field.FieldType.IsValueType && !field.IsLiteral && !field.IsDefined(typeof(ThreadStaticAttribute))
        select field.GetValue(null);

    private static bool IsInitialized(Type type) =>
        (Marshal.ReadInt32(Marshal.ReadIntPtr(type.TypeHandle.Value, StateOffset)) & InitializedFlag) != 0;

    private static Type?[] TypesIn(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partial)
        {
            return partial.Types;
        }
    }
}
