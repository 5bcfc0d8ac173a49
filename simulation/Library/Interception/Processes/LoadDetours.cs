// The build rewrites only the assemblies of the output. One that a run loads by its path, or that it has just compiled, would call native
// functions and use static fields without asking the run. So a copy of the patcher rewrites it in memory.

using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Rewrites the assemblies that a run loads from a file or from memory.</summary>
internal static class LoadDetours
{
    private const string Context = "System.Runtime.Loader.AssemblyLoadContext";
    private const string Patcher = "SimGraph.InterceptionPatcher";

    private static readonly Lazy<Func<string[], byte[], byte[], byte[][]>> Rewriter = new(LoadRewriter);
    private static readonly ConditionalWeakTable<Assembly, string> Locations = [];

    // The assemblies of .NET and of the output are not in this table.
    private static readonly ConcurrentDictionary<string, Plugin> Plugins = new(StringComparer.Ordinal);

    private static readonly HashSet<string> OfOutput =
        [.. PatchedRuntime.Assemblies.Select(static one => Path.GetFullPath(one.File, PatchedRuntime.OutputFolder))];

    private static InterceptedRun Run => InterceptedRun.Current;

    [Detour(Context, "LoadFromAssemblyPath")]
    private static bool LoadFromPath(AssemblyLoadContext context, string? path, out Assembly? result) =>
        (result = Load(path, _ => context)) is not null;

    // .NET has a load context for each such file, whose assembly it may have loaded outside all runs.
    [Detour("System.Reflection.Assembly", "LoadFile")]
    private static bool LoadFile(string? path, out Assembly? result) => (result = Load(path, static file => file.Context)) is not null;

    [Detour(Context, "LoadFromNativeImagePath")]
    private static bool LoadNativeImage(AssemblyLoadContext context, string? image, string? path, out Assembly? result) =>
        LoadFromPath(context, path, out result);

    [Detour(Context, "InternalLoad")]
    private static void LoadFromMemory(AssemblyLoadContext context, ref ReadOnlySpan<byte> image, ref ReadOnlySpan<byte> symbols)
    {
        (byte[] code, byte[] lines) = (image.ToArray(), symbols.ToArray());
        if (OrRefuse("from memory", () => Rewriter.Value([PatchedRuntime.OutputFolder], code, lines)) is [var newImage, var newSymbols])
        {
            image = newImage;
            symbols = newSymbols;
        }
    }

    [Detour("System.Reflection.RuntimeAssembly", "get_Location")]
    private static bool GetLocation(object assembly, out string? result) => Locations.TryGetValue((Assembly)assembly, out result);

    // Returns null if .NET may load the file as it is, or reports the problem of its path.
    private static Assembly? Load(string? path, Func<Plugin, AssemblyLoadContext> contextOf)
    {
        if (path is null || !Path.IsPathFullyQualified(path) || OfOutput.Contains(path = Path.GetFullPath(path))
            || path.StartsWith(Path.Join(DotNetCode.Root, "shared"), StringComparison.Ordinal))
        {
            return null;
        }

        Assembly? loaded = OrRefuse(path, () => File.Exists(path) && Plugins.AddOrUpdate(
            path, Read, static (path, known) => known.Time == File.GetLastWriteTimeUtc(path) ? known : Read(path)) is
        { Parts: [var image, var symbols] } plugin
            ? contextOf(plugin).LoadFromStream(new MemoryStream(image), new MemoryStream(symbols)) : null);
        if (loaded is not null)
        {
            Locations.AddOrUpdate(loaded, loaded.GetType(PatchedFiles.BridgeType) is not null ? path : throw Run.Refuse(
                $"loads {path}, which this process has already loaded outside a run, and so without rewriting",
                "load it only in runs, or reference its project from the test project"));
        }

        return loaded;
    }

    private static Plugin Read(string path)
    {
        string symbols = Path.ChangeExtension(path, "pdb");
        string[] folders = [Path.GetDirectoryName(path)!, PatchedRuntime.OutputFolder];
        byte[][] parts = Rewriter.Value(folders, File.ReadAllBytes(path), File.Exists(symbols) ? File.ReadAllBytes(symbols) : []);
        return new(path, File.GetLastWriteTimeUtc(path), parts);
    }

    private static T OrRefuse<T>(string source, Func<T> load)
    {
        try
        {
            return InterceptedRun.Really(load);
        }
        catch (NotSupportedException failure)
        {
            throw Run.Refuse($"loads an assembly ({source}) that cannot be rewritten: {failure.Message}");
        }
    }

    // The project may have another version of Mono.Cecil.
    private static Func<string[], byte[], byte[], byte[][]> LoadRewriter()
    {
        string folder = Path.Join(Path.GetDirectoryName(typeof(object).Assembly.Location), PatchedFiles.PatcherFolder);
        var context = new AssemblyLoadContext(Patcher);
        Assembly[] all = Array.ConvertAll(Directory.GetFiles(folder), context.LoadFromAssemblyPath);
        Type images = all.Single(static one => one.GetName().Name == Patcher).GetType($"{Patcher}.AssemblyImages", throwOnError: true)!;
        return RuntimeMembers.Method(images, "RewriteLoaded").CreateDelegate<Func<string[], byte[], byte[], byte[][]>>();
    }

    /// <summary>A file, with its rewritten code and symbols; without them if it needs no change.</summary>
    private sealed record Plugin(string Path, DateTime Time, byte[][] Parts)
    {
        private readonly Lazy<AssemblyLoadContext> _context = new(() => new(Path));

        public AssemblyLoadContext Context => _context.Value;
    }
}
