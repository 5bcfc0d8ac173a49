using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Driver.Builds;

/// <summary>Identifies the build of hosted programs by a version of every assembly in their folders, or a hash of native code.</summary>
internal static partial class ProgramIdentity
{
    // Like the adapters that use it, it is no part of an identity. A change of its records also changes the simulator that uses them.
    private const string Contracts = "SimGraph.Hosting.Contracts";

    /// <summary>The result covers both the simulator and the programs.</summary>
    public static BuildIdentity Of(IEnumerable<string> machines, Assembly? simulator = null)
    {
        var modules = new SortedDictionary<string, Guid>(StringComparer.Ordinal);
        foreach (KeyValuePair<string, Guid> module in BuildIdentity.Of(simulator ?? typeof(ProgramIdentity).Assembly).Modules)
        {
            modules.Add(module.Key, module.Value);
        }

        modules.Remove(Contracts);
        var own = new OwnAssemblies();

        // A folder is an image, whose digest is in the plan.
        foreach (HostedCommand command in machines.Select(HostedCommandText.Parse).Where(static one => !Directory.Exists(one.Program)))
        {
            if (ProgramKind.IsNative(command.Program))
            {
                modules[$"{command.Machine}/{Path.GetFileNameWithoutExtension(command.Program)}"] = FileContent.HashOf(command.Program);
                continue;
            }

            foreach (string file in Directory.EnumerateFiles(Path.GetDirectoryName(command.Program)!, "*.dll"))
            {
                if (ReadVersion(file, own) is { } version)
                {
                    modules[$"{command.Machine}/{Path.GetFileNameWithoutExtension(file)}"] = version;
                }
            }
        }

        return new BuildIdentity([.. modules]);
    }

    /// <summary>Whether a module belongs to a program, and not to the simulator, a server or a variable.</summary>
    public static bool IsOfProgram(string module) => module.Contains('/', StringComparison.Ordinal);

    /// <summary>Names the main assembly of each machine in a build, with the beginning of its version.</summary>
    public static IEnumerable<string> Describe(BuildIdentity build, IEnumerable<string> machines) =>
        from command in machines.Select(HostedCommandText.Parse)
        let key = $"{command.Machine}/{Path.GetFileNameWithoutExtension(command.Program)}"
        from module in build.Modules
        where module.Key == key
        select $"{key} {module.Value.ToString("N")[..8]}";

    /// <summary>The metadata of an assembly, without the module version and the addresses that depend on its folder.</summary>
    public static byte[] TablesOf(PEReader image, MetadataReader metadata)
    {
        byte[] tables = [.. image.GetMetadata().GetContent()];
        tables.AsSpan(metadata.GetHeapMetadataOffset(HeapIndex.Guid), metadata.GetHeapSize(HeapIndex.Guid)).Clear();

        // The data of fields follows the path of the symbol file. The compiler names each such field by a hash of its data.
        int fieldBytes = metadata.GetTableRowCount(TableIndex.FieldRva) * metadata.GetTableRowSize(TableIndex.FieldRva);
        tables.AsSpan(metadata.GetTableMetadataOffset(TableIndex.FieldRva), fieldBytes).Clear();
        return tables;
    }

    public static byte[] WithoutPathChecksums(byte[] tables) =>
        Encoding.Latin1.GetBytes(PathChecksum.Replace(Encoding.Latin1.GetString(tables), string.Empty));

    private static Guid? ReadVersion(string file, OwnAssemblies own)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(file));
            return image.HasMetadata ? VersionOf(image, own.Contains(file)) : null;
        }
        catch (Exception e) when (e is BadImageFormatException or FileNotFoundException)
        {
            // A native library, a damaged file or a dangling link, which does no harm unless the program loads it.
            return null;
        }
    }

    private static Guid VersionOf(PEReader image, bool isOwn)
    {
        MetadataReader metadata = image.GetMetadataReader();
        return isOwn ? HashOfCode(image, metadata) : metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
    }

    // The module version of an assembly with symbols depends on the folder of its sources, so it differs between two clones.
    private static Guid HashOfCode(PEReader image, MetadataReader metadata)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(WithoutPathChecksums(TablesOf(image, metadata)));
        foreach (int address in metadata.MethodDefinitions.Select(method => metadata.GetMethodDefinition(method).RelativeVirtualAddress))
        {
            hash.AppendData(address == 0 ? [] : image.GetSectionData(address).GetContent(0, image.GetMethodBody(address).Size).AsSpan());
        }

        DirectoryEntry resources = image.PEHeaders.CorHeader!.ResourcesDirectory;
        hash.AppendData(image.GetSectionData(resources.RelativeVirtualAddress).GetContent(0, resources.Size).AsSpan());
        return new Guid(hash.GetHashAndReset().AsSpan(0, 16));
    }

    // Part of the name of a file-local type, which source generators often declare.
    [GeneratedRegex(">F[0-9A-F]{64}__")]
    private static partial Regex PathChecksum { get; }
}
