// A write to a buffer makes no native call, but reaches its file later, perhaps after the run. Only an object that keeps a stream or a
// writer can pass it on. So each such class, of .NET or of a package, shows itself to the run before it takes a write.

using Mono.Cecil;
using Mono.Cecil.Cil;
using SimGraph.InterceptionPatcher.Rewriting;

namespace SimGraph.InterceptionPatcher;

/// <summary>Makes the wrappers of streams call <see cref="Hook.Write"/>.</summary>
internal static class WriteGuards
{
    public static IEnumerable<MethodDefinition> TargetsIn(ModuleDefinition module) =>
        module.GetTypes().Where(static type => !type.IsValueType && type.Methods.Any(Writes) && Wraps(type))
            .SelectMany(static type => type.Methods.Where(Writes));

    public static void Insert(HookBridge bridge) => TargetsIn(bridge.Module).ToList().ForEach(
        method => StaticFieldRewriter.Prepend(method, Instruction.Create(OpCodes.Ldarg_0), bridge.Call(Hook.Write)));

    // These are the verbs of Stream, TextWriter and IBufferWriter.
    private static bool Writes(MethodDefinition method) => method is { IsStatic: false, IsPrivate: false, HasBody: true }
        && (method.Name.StartsWith("Write", StringComparison.Ordinal) || method.Name == "Advance");

    private static bool Wraps(TypeDefinition type) => WithBases(type).SelectMany(static one => one.Fields)
        .Where(static field => !field.IsStatic).SelectMany(static field => WithBases(field.FieldType))
        .Any(static one => one is { Namespace: "System.IO", Name: "Stream" or "TextWriter" });

    private static IEnumerable<TypeDefinition> WithBases(TypeReference? type)
    {
        for (; type is { IsValueType: false, IsArray: false } && Find(type) is { } found; type = found.BaseType)
        {
            yield return found;
        }
    }

    // A package may refer to assemblies that the project lacks.
    private static TypeDefinition? Find(TypeReference type)
    {
        try
        {
            return type.Resolve();
        }
        catch (AssemblyResolutionException)
        {
            return null;
        }
    }
}
