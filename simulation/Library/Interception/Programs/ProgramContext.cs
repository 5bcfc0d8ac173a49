// A program has its own versions of its packages. But most of a referenced project is also in the output of the tests, where the build has
// rewritten it, and where other programs compile the same code. So an assembly is taken from there if it is the same, and so is all that
// it uses.

using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.Loader;
using Microsoft.AspNetCore.Http;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>Loads the assemblies and the native libraries of one build of a program.</summary>
/// <param name="entry">The full path of its entry assembly.</param>
/// <param name="copies">Its rewritten assemblies.</param>
/// <param name="tests">The load context of the tests.</param>
internal sealed class ProgramContext(string entry, RewrittenCopies copies, AssemblyLoadContext tests)
    : AssemblyLoadContext(Path.GetFileName(entry))
{
    private readonly AssemblyDependencyResolver _resolver = new(entry);
    private readonly ConcurrentDictionary<string, Assembly?> _twins = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<Assembly, string> _files = [];

    /// <summary>The assemblies of .NET and ASP.NET Core, by their names.</summary>
    public static OrderedDictionary<string, string> FrameworkFiles { get; } = new(
        from folder in (string[])[DotNetCode.Folder, Path.GetDirectoryName(typeof(HttpContext).Assembly.Location)!]
        from file in Directory.GetFiles(folder, "*.dll").Order(StringComparer.Ordinal)
        group file by Path.GetFileNameWithoutExtension(file) into files
        select KeyValuePair.Create(files.Key, files.Last()),
        StringComparer.OrdinalIgnoreCase);

    public AssemblyLoadContext Tests => tests;

    /// <summary>The files of its assemblies, except the translations.</summary>
    public string[] Files => field ??=
    [
        .. Directory.GetFiles(Path.GetDirectoryName(entry)!, "*.dll").Order(StringComparer.Ordinal)
            .Select(file => FileOf(new(Path.GetFileNameWithoutExtension(file)))).OfType<string>(),
    ];

    /// <summary>The core library, and all assemblies of the program.</summary>
    public Assembly[] Code => field ??=
    [
        typeof(object).Assembly,
        .. Files.Select(file => TryLoad(this, new(Path.GetFileNameWithoutExtension(file)))).OfType<Assembly>(),
    ];

    public static Assembly? TryLoad(AssemblyLoadContext context, AssemblyName name)
    {
        try
        {
            return context.LoadFromAssemblyName(name);
        }
        catch (Exception failure) when (failure is IOException or BadImageFormatException)
        {
            // An assembly that cannot be loaded has no code that could run.
            return null;
        }
    }

    public static Guid VersionOf(string file)
    {
        using var image = new PEReader(File.OpenRead(file));
        MetadataReader? metadata = image.HasMetadata ? image.GetMetadataReader() : null;
        return metadata?.GetGuid(metadata.GetModuleDefinition().Mvid) ?? Guid.Empty;
    }

    /// <summary>Returns the file of the build for which an assembly stands; null if there is none.</summary>
    public string? FindFile(Assembly assembly) => _files.GetValueOrDefault(assembly)
        ?? (_twins.GetValueOrDefault($"{assembly.GetName().Name}") == assembly ? FileOf(assembly.GetName()) : null);

    // The runtime calls these on the thread that first needs the file, which is usually one of a run.
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        using IDisposable? unwatched = InterceptedRun.PauseWatchdog();
        using var real = new RealScope();
        if (FileOf(assemblyName) is not { } file)
        {
            return null;
        }

        bool isTranslation = assemblyName.CultureName is [_, ..];
        Assembly loaded = !isTranslation && IsShared(assemblyName, seen: []) ? TwinOf(assemblyName)!
            : LoadFromAssemblyPath(isTranslation ? file : copies.Of(file));
        _files[loaded] = file;
        return loaded;
    }

    protected override nint LoadUnmanagedDll(string unmanagedDllName)
    {
        using var real = new RealScope();
        return _resolver.ResolveUnmanagedDllToPath(unmanagedDllName) is { } path ? LoadUnmanagedDllFromPath(path) : 0;
    }

    // Only the patched frameworks of the tests can run, so they also replace a package that has one of their assemblies.
    private string? FileOf(AssemblyName name) => FrameworkFiles.ContainsKey($"{name.Name}") ? null : _resolver.ResolveAssemblyToPath(name);

    private bool IsShared(AssemblyName name, HashSet<string?> seen) => !seen.Add(name.Name) || FileOf(name) is null
        || (TwinOf(name) is { } twin && Array.TrueForAll(twin.GetReferencedAssemblies(), used => IsShared(used, seen)));

    // Returns the same assembly in the output of the tests. The build has left those of SimGraph as they are, for the simulator.
    private Assembly? TwinOf(AssemblyName name) => _twins.GetOrAdd(
        name.Name!,
        simple => Array.Exists(PatchedRuntime.Assemblies, one => Path.GetFileNameWithoutExtension(one.File) == simple
            && (one.IsRewritten || !PatchedFiles.IsOfSimGraph(one.File)))
            && TryLoad(tests, new(simple)) is { } twin && twin.ManifestModule.ModuleVersionId == VersionOf(FileOf(name)!)
            ? twin : null);
}
