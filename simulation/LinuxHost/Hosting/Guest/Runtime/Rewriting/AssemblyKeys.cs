using System.Collections.Concurrent;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using SimGraph.Hosting.Model.Cache;
using SimGraph.InterceptionPatcher.Accesses;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Rewriting;

/// <summary>
/// Computes the cache keys of rewritten assemblies. The rewritten code depends on the types that an assembly uses, so a key also covers the
/// assemblies that it references. After an edit, the keys of the program's packages are therefore unchanged.
/// </summary>
/// <param name="settings">Everything else that the rewritten code of any assembly depends on.</param>
/// <param name="findsRaces">Affects the assemblies of programs, and those that get <see cref="OrderPoints"/>.</param>
/// <param name="keepsFrames">Affects only the assemblies of programs.</param>
internal sealed class AssemblyKeys(string settings, bool findsRaces, bool keepsFrames = false)
{
    // Threads of the runtime also load assemblies.
    private readonly ConcurrentDictionary<string, (string Content, string[] References)> _files = [];
    private readonly OwnAssemblies _own = new();

    /// <summary>Affects the user's own assemblies, and those of the host.</summary>
    public bool ShowsOwners { get; init; }

    /// <param name="path">The original file.</param>
    /// <param name="folders">See <see cref="RewrittenAssemblies.Load"/>.</param>
    public string Of(string path, string[] folders)
    {
        bool hasOwners = ShowsOwners && (OwnerPoints.IsOfHost(path) || (folders is not [] && _own.Contains(path)));
        if (folders is [])
        {
            return ContentCache.KeyOf([], settings, $"{findsRaces && OrderPoints.Applies(path)} {hasOwners} {Path.GetFileName(path)}");
        }

        List<string> files = [path];
        for (int i = 0; i < files.Count; i++)
        {
            IEnumerable<string?> references = _files.GetOrAdd(files[i], Read).References
                .Select(name => folders.Select(folder => Path.Join(folder, $"{name}.dll")).FirstOrDefault(File.Exists));
            files.AddRange([.. references.OfType<string>().Except(files)]);
        }

        string variant = $"{findsRaces} {keepsFrames} {hasOwners} {Path.GetFileName(path)}";
        return ContentCache.KeyOf([], [settings, variant, .. files.Select(file => _files[file].Content)]);
    }

    private (string Content, string[] References) Read(string path)
    {
        byte[] code = File.ReadAllBytes(path);
        string symbols = Path.ChangeExtension(path, ".pdb");
        string content = ContentCache.KeyOf(
            code, File.Exists(symbols) ? ContentCache.KeyOf(File.ReadAllBytes(symbols)) : string.Empty, $"{_own.Contains(path)}");
        try
        {
            using var image = new PEReader(new MemoryStream(code));
            MetadataReader metadata = image.GetMetadataReader();
            return (content, [.. metadata.AssemblyReferences.Select(one => metadata.GetString(metadata.GetAssemblyReference(one).Name))]);
        }
        catch (Exception exception) when (exception is BadImageFormatException or InvalidOperationException)
        {
            // A native library with the name of a reference.
            return (content, []);
        }
    }
}
