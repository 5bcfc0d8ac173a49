using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using SimGraph.Hosting.Guest.Runtime.Processes;

namespace SimGraph.Hosting.Guest.Runtime.Reuse;

/// <summary>Rewriting moves each nested type next to its parent, but containers register types in the order of reflection.</summary>
internal static class TypeOrder
{
    private static readonly ConditionalWeakTable<Assembly, Dictionary<string, int>> Positions = [];

    /// <summary>Sorts the types of one module as its original file lists them.</summary>
    public static void Restore(Type[] types) => _ = Caller.Unsimulated(() =>
    {
        if (types is [{ Assembly: var assembly }, ..] && Positions.GetValue(assembly, Read) is { Count: > 0 } positions)
        {
            types.OrderBy(type => positions.GetValueOrDefault(NameOf(type), int.MaxValue)).ToArray().CopyTo(types, 0);
        }

        return types;
    });

    private static Dictionary<string, int> Read(Assembly assembly)
    {
        var positions = new Dictionary<string, int>(StringComparer.Ordinal);
        if (ProcessAssemblies.Locate(assembly) is { } path && File.Exists(path))
        {
            using var image = new PEReader(File.OpenRead(path));
            MetadataReader metadata = image.GetMetadataReader();
            foreach (TypeDefinitionHandle type in metadata.TypeDefinitions)
            {
                positions.TryAdd(NameOf(metadata, metadata.GetTypeDefinition(type)), positions.Count);
            }
        }

        return positions;
    }

    // Reflection escapes special characters with a backslash.
    private static string NameOf(Type type) => type.FullName!.Replace("\\", string.Empty, StringComparison.Ordinal);

    private static string NameOf(MetadataReader metadata, TypeDefinition type)
    {
        string name = $"{metadata.GetString(type.Namespace)}.{metadata.GetString(type.Name)}".TrimStart('.');
        return type.IsNested ? $"{NameOf(metadata, metadata.GetTypeDefinition(type.GetDeclaringType()))}+{name}" : name;
    }
}
