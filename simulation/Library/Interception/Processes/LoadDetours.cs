// The build rewrites only the assemblies of the output. One that is loaded by its path, or that has just been compiled, would call native
// functions and use static fields without asking the run. So a copy of the patcher rewrites it in memory.
//
// These detours serve all threads: a setup may load a plugin for its runs, and the simulator's reflection may load what a plugin needs.

using System.Collections.Concurrent;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Rewrites the assemblies that the tests load from a file or from memory.</summary>
internal static class LoadDetours
{
    private const string Context = "System.Runtime.Loader.AssemblyLoadContext";

    // A plugin finds its other files by its location, which .NET does not know for an image in memory.
    private static readonly Lazy<ConditionalWeakTable<Assembly, string>> Locations = new(OverrideLocations);

    // The assemblies of .NET and of the output are not in this table.
    private static readonly ConcurrentDictionary<string, Plugin> Plugins = new(StringComparer.Ordinal);

    private static readonly HashSet<string> OfOutput =
        [.. PatchedRuntime.Assemblies.Select(static one => Path.GetFullPath(one.File, PatchedRuntime.OutputFolder))];

    [ThreadStatic]
    private static byte[]? _rewritten;

    [Detour(Context, "LoadFromAssemblyPath", IsAlways = true)]
    private static bool LoadFromPath(AssemblyLoadContext context, string? path, out Assembly? result)
    {
        result = null;
        if (path is null || !Path.IsPathFullyQualified(path))
        {
            return false;
        }

        path = Path.GetFullPath(path);
        if ((result = LoadOfProgram(context, path)) is not null || IsKnown(path) || !IsForTests(path)
            || Read(context, path) is not [var image, var symbols])
        {
            return result is not null;
        }

        using var stream = new MemoryStream(_rewritten = image, 0, image.Length, writable: false, publiclyVisible: true);
        Assembly loaded = result = InterceptedRun.Really(() => context.LoadFromStream(stream, new MemoryStream(symbols)));
        if (loaded.GetType(PatchedFiles.BridgeType) is null)
        {
            RefuseInRun($"loads {path}, which the runner of the tests has already loaded without rewriting");
        }
        else if (loaded.Location is "")
        {
            Locations.Value.AddOrUpdate(loaded, path);
        }

        return true;
    }

    [Detour(Context, "LoadFromNativeImagePath", IsAlways = true)]
    private static bool LoadNativeImage(AssemblyLoadContext context, string? image, string? path, out Assembly? result) =>
        LoadFromPath(context, path, out result);

    [Detour(Context, "InternalLoad", IsAlways = true)]
    private static void LoadFromMemory(AssemblyLoadContext context, ref ReadOnlySpan<byte> image, ref ReadOnlySpan<byte> symbols)
    {
        // A file that has just been rewritten passes here too.
        if (image != _rewritten && IsForTests(path: null)
            && Rewrite(context, path: null, image.ToArray(), symbols.ToArray()) is [var newImage, var newSymbols])
        {
            image = newImage;
            symbols = newSymbols;
        }
    }

    // Returns null unless a built program loads a file of its build. For that program, its own context is the default one.
    private static Assembly? LoadOfProgram(AssemblyLoadContext context, string path)
    {
        if ((PatchedRuntime.Current as InterceptedRun)?.Process.Build is not { } build || build.RealPathOf(path) is not { } file)
        {
            return null;
        }

        using IDisposable? unwatched = InterceptedRun.PauseWatchdog();
        using var real = new RealScope();
        context = context == AssemblyLoadContext.Default || context == AssemblyLoadContext.GetLoadContext(build.Entry) ? build.Context
            : context;
        return !File.Exists(file) ? null : context == build.Context && build.Context.Files.Contains(file)
            ? context.LoadFromAssemblyName(AssemblyName.GetAssemblyName(file)) : context.LoadFromAssemblyPath(file);
    }

    private static ConditionalWeakTable<Assembly, string> OverrideLocations()
    {
        ConditionalWeakTable<Assembly, string> paths = [];
        AssemblyLoadContext.SetAssemblyLocationOverride((assembly, real) => paths.TryGetValue(assembly, out string? path) ? path : real);
        return paths;
    }

    // The copy of the patcher is beside the core library.
    private static bool IsKnown(string path) => OfOutput.Contains(path) || Array.Exists(
        [Path.Join(DotNetCode.Root, "shared"), Path.Join(PatchedRuntime.OutputFolder, PatchedFiles.Folder)],
        folder => path.StartsWith(folder, StringComparison.Ordinal));

    // The runner of the tests loads its own extensions on its own threads. .NET may look beside a plugin on any thread.
    private static bool IsForTests(string? path) => PatchedRuntime.Current is not null
        || Plugins.Keys.Any(known => Path.GetDirectoryName(known) == Path.GetDirectoryName(path))
        || new StackTrace().GetFrames().Select(static frame => frame.GetMethod()?.DeclaringType?.Assembly).OfType<Assembly>().Distinct()
            .Any(static one => one == typeof(World).Assembly
                || (!DotNetCode.Includes(one) && one.GetType(PatchedFiles.BridgeType) is not null));

    // Only the first run loads what a plugin needs, so a real file is read without a step of the run. Others are on its disk.
    private static byte[][] Read(AssemblyLoadContext context, string path)
    {
        DateTime? time = InterceptedRun.Really(() => File.Exists(path) ? File.GetLastWriteTimeUtc(path) : (DateTime?)null);
        if (Plugins.GetValueOrDefault(path) is { } known && known.Time == time)
        {
            return known.Parts;
        }

        byte[][] ReadParts() => Array.ConvertAll(
            [path, Path.ChangeExtension(path, "pdb")], static file => File.Exists(file) ? File.ReadAllBytes(file) : []);
        byte[][] original = time is null ? ReadParts() : InterceptedRun.Really(ReadParts);
        byte[][]? parts = original[0] is [] ? [] : Rewrite(context, path, original[0], original[1]);
        return (time is null || parts is null ? parts : (Plugins[path] = new(time.Value, parts)).Parts) ?? [];
    }

    // Returns null if the assembly cannot be rewritten, and an ordinary test loads it.
    private static byte[][]? Rewrite(AssemblyLoadContext context, string? path, byte[] image, byte[] symbols)
    {
        try
        {
            using IDisposable? unwatched = InterceptedRun.PauseWatchdog();
            return InterceptedRun.Really(() => LateRewriter.Rewrite(
                [Path.GetDirectoryName(path) ?? PatchedRuntime.OutputFolder, PatchedRuntime.OutputFolder],
                name => ProgramContext.TryLoad(context, new AssemblyName(name))?.Location, image, symbols, isOfProgram: false));
        }
        catch (NotSupportedException failure)
        {
            RefuseInRun($"loads {path ?? "an assembly"}, which cannot be rewritten: {failure.Message}");
            return null;
        }
    }

    private static void RefuseInRun(string action) => _ = PatchedRuntime.Current is InterceptedRun run
        ? run.Refuse(action, "reference its project from the test project") : null;

    /// <summary>A file, with its rewritten code and symbols; without them if it needs no change.</summary>
    private sealed record Plugin(DateTime Time, byte[][] Parts);
}
