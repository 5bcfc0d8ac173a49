using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using SimGraph.Hosting.Processes;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Running;

/// <summary>Identifies the build of hosted programs by the module version of every assembly in their folders.</summary>
internal static class ProgramIdentity
{
    /// <summary>The result covers both the simulator and the programs.</summary>
    public static BuildIdentity Of(IEnumerable<string> machines)
    {
        var modules = new SortedDictionary<string, Guid>(StringComparer.Ordinal);
        foreach (KeyValuePair<string, Guid> module in BuildIdentity.Of(typeof(ProgramIdentity).Assembly).Modules)
        {
            modules.Add(module.Key, module.Value);
        }

        foreach (HostedCommand command in machines.Select(HostedCommandText.Parse))
        {
            foreach (string file in Directory.EnumerateFiles(Path.GetDirectoryName(command.Program)!, "*.dll"))
            {
                if (ReadVersion(file) is { } version)
                {
                    modules[$"{command.Machine}/{Path.GetFileNameWithoutExtension(file)}"] = version;
                }
            }
        }

        return new BuildIdentity([.. modules]);
    }

    private static Guid? ReadVersion(string file)
    {
        using var image = new PEReader(File.OpenRead(file));
        if (!image.HasMetadata)
        {
            // A native library.
            return null;
        }

        MetadataReader metadata = image.GetMetadataReader();
        return metadata.GetGuid(metadata.GetModuleDefinition().Mvid);
    }
}
