using System.Collections.Concurrent;
using System.Reflection.PortableExecutable;
using System.Text.Json;

namespace SimGraph.Simulation.Kernel;

/// <summary>
/// Recognizes the user's own code: the assemblies that a deps.json file in their folder lists as projects. Symbols decide only for an
/// assembly that is listed neither as a project nor as a package.
/// </summary>
internal sealed class OwnAssemblies
{
    // Threads of the runtime also load assemblies.
    private readonly ConcurrentDictionary<string, ILookup<string, string?>> _kindsByFolder = new(StringComparer.Ordinal);

    /// <summary>The sorted names of the own assemblies in the folder of a program.</summary>
    public static IReadOnlyList<string> Of(string program) =>
    [
        .. Directory.GetFiles(Path.GetDirectoryName(Path.GetFullPath(program))!, "*.dll").Where(new OwnAssemblies().Contains)
            .Select(static path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal),
    ];

    /// <param name="path">The full path of an assembly, which need not exist.</param>
    public bool Contains(string path)
    {
        if (!File.Exists(path) || TestFrameworks.Contains(Path.GetFileNameWithoutExtension(path)))
        {
            return false;
        }

        string?[] kinds = [.. _kindsByFolder.GetOrAdd(Path.GetDirectoryName(path)!, ReadFolder)[Path.GetFileName(path)]];
        if (kinds.Contains("project") || kinds.Contains("package"))
        {
            return kinds.Contains("project");
        }

        // The SDK lists a project as a plain reference if another project uses it privately.
        return File.Exists(Path.ChangeExtension(path, ".pdb")) || (kinds.Contains("reference") && HasEmbeddedSymbols(path));
    }

    private static ILookup<string, string?> ReadFolder(string folder) => Directory.GetFiles(folder, "*.deps.json").SelectMany(ReadManifest)
        .ToLookup(static asset => asset.File, static asset => asset.Kind, StringComparer.Ordinal);

    private static List<Asset> ReadManifest(string path)
    {
        List<Asset> assets = [];
        try
        {
            using var manifest = JsonDocument.Parse(File.ReadAllText(path));
            JsonElement libraries = manifest.RootElement.GetProperty("libraries");
            foreach (JsonProperty target in manifest.RootElement.GetProperty("targets").EnumerateObject())
            {
                foreach (JsonProperty library in target.Value.EnumerateObject())
                {
                    if (library.Value.TryGetProperty("runtime", out JsonElement files))
                    {
                        string? kind = libraries.GetProperty(library.Name).GetProperty("type").GetString();
                        assets.AddRange(files.EnumerateObject().Select(file => new Asset(Path.GetFileName(file.Name), kind)));
                    }
                }
            }
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException or IOException
            or UnauthorizedAccessException)
        {
            // The file may belong to another program. The .NET host reports a damaged one that it needs.
        }

        return assets;
    }

    private static bool HasEmbeddedSymbols(string path)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.ReadDebugDirectory().Any(static entry => entry.Type == DebugDirectoryEntryType.EmbeddedPortablePdb);
        }
        catch (BadImageFormatException)
        {
            return false;
        }
    }

    private sealed record Asset(string File, string? Kind);
}
