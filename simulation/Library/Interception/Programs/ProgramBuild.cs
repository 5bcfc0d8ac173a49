// The code of a build is loaded and compiled once, and not for each boot: its processes differ only in their static fields.
//
// A process sees the folder of its build at /app, or where its container has it. So a run does not depend on where the build is, and after
// an upgrade the new build finds what the old one has written beside itself.

using System.Collections.Concurrent;
using System.IO.Hashing;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using System.Runtime.Versioning;
using System.Text.Json;
using System.Text.Json.Nodes;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Programs;

/// <summary>One build of a program, with its code, its files and its settings. All runs share it.</summary>
internal sealed record ProgramBuild
{
    private const string WebRoot = "wwwroot";

    private static readonly ConditionalWeakTable<AssemblyLoadContext, ConcurrentDictionary<string, Lazy<ProgramBuild>>> Known = [];

    private readonly string _entry;
    private readonly KeyValuePair<string, string>[] _properties;

    private ProgramBuild(string entry, RewrittenCopies copies, AssemblyLoadContext tests)
    {
        (_entry, Folder, Context) = (entry, Path.GetDirectoryName(entry)!, new ProgramContext(entry, copies, tests));
        Entry = Context.LoadFromAssemblyName(AssemblyName.GetAssemblyName(entry));

        // A build leaves the static files of a web project in their source folder.
        string? webRoot = ReadJson(Path.ChangeExtension(entry, "staticwebassets.runtime.json"))?["ContentRoots"]?.AsArray()
            .Select(static root => Path.TrimEndingDirectorySeparator((string)root!)).FirstOrDefault(static root => root.EndsWith(WebRoot));
        Mounts = [.. webRoot is null || Directory.Exists(Path.Join(Folder, WebRoot)) ? [] : new[] { (WebRoot, webRoot) }, ("", Folder)];
        JsonNode? properties = ReadJson(Path.ChangeExtension(entry, "runtimeconfig.json"))?["runtimeOptions"]?["configProperties"];
        _properties = [.. properties?.AsObject().Select(static one => KeyValuePair.Create(one.Key, $"{one.Value}")) ?? []];
        byte[] versions = [.. Context.Files.SelectMany(static file => ProgramContext.VersionOf(file).ToByteArray())];
        Identity = new(Path.GetFileName(entry), new Guid(XxHash128.Hash(versions)));
        Probes = DeclaredProbes.In([entry]);
    }

    /// <summary>The folder in which a process sees its build, without a separator at its end.</summary>
    public string VisibleFolder { get; init; } = Path.Join(Path.GetPathRoot(PatchedRuntime.OutputFolder), "app");

    /// <summary>The folder in which a process starts; null for <see cref="VisibleFolder"/>.</summary>
    public string? WorkingFolder { get; init; }

    /// <summary>The real folder.</summary>
    public string Folder { get; }

    public ProgramContext Context { get; }

    public Assembly Entry { get; }

    /// <summary>Its name in recordings, and a version that covers all of its assemblies.</summary>
    public KeyValuePair<string, Guid> Identity { get; }

    /// <summary>The names in its calls of <c>Check.Sometimes</c> and <c>Check.Reachable</c>.</summary>
    public IReadOnlyList<string> Probes { get; }

    /// <summary>The real folders that appear in <see cref="VisibleFolder"/>, by their paths within it. The first match applies.</summary>
    public (string Path, string RealFolder)[] Mounts { get; }

    /// <summary>Whether an unhandled SIGTERM raises <c>ProcessExit</c>, as it did before .NET 10.</summary>
    public bool ExitsOnSignal => InterceptedRun.Really(Entry.GetCustomAttribute<TargetFrameworkAttribute>) is { } target
        && new FrameworkName(target.FrameworkName).Version.Major < 10;

    /// <summary>Loads a build, unless its files are those of an earlier call.</summary>
    /// <param name="entry">The full path of its entry assembly.</param>
    /// <param name="tests">The load context of the tests.</param>
    public static ProgramBuild Of(string entry, AssemblyLoadContext tests)
    {
        var copies = new RewrittenCopies(entry);
        return Known.GetOrCreateValue(tests).GetOrAdd(copies.Folder, _ => new(() => new(entry, copies, tests))).Value;
    }

    /// <summary>Returns the real file for a full path that a process has used; null unless it is in <see cref="VisibleFolder"/>.</summary>
    public string? RealPathOf(string path) => path.StartsWith(VisibleFolder + Path.DirectorySeparatorChar, StringComparison.Ordinal)
        ? Folder + path[VisibleFolder.Length..] : null;

    /// <summary>Returns the path at which a process sees an assembly; null unless that is part of the build.</summary>
    public string? VisiblePathOf(Assembly assembly) => (Context.FindFile(assembly) ?? assembly.Location) is var file
        && file.StartsWith(Folder + Path.DirectorySeparatorChar, StringComparison.Ordinal) ? VisibleFolder + file[Folder.Length..] : null;

    /// <summary>What the host of .NET would put into <c>AppContext</c>.</summary>
    /// <remarks>.NET has read most of its own switches for the whole real process, so mainly those of the program take effect.</remarks>
    public Dictionary<string, string> ListSettings()
    {
        string Visible(string file) => Path.Join(VisibleFolder, Path.GetFileName(file));
        return new(_properties)
        {
            ["APP_CONTEXT_BASE_DIRECTORY"] = VisibleFolder + Path.DirectorySeparatorChar,
            ["APP_CONTEXT_DEPS_FILES"] = Visible(Path.ChangeExtension(_entry, "deps.json")),
            ["TRUSTED_PLATFORM_ASSEMBLIES"] = string.Join(
                Path.PathSeparator, Context.Files.Select(Visible).Concat(ProgramContext.FrameworkFiles.Values)),
        };
    }

    /// <summary>Returns null if there is no such file. The host of .NET allows comments in its own.</summary>
    public static JsonNode? ReadJson(string path) => !File.Exists(path) ? null
        : JsonNode.Parse(File.ReadAllText(path), documentOptions: new() { CommentHandling = JsonCommentHandling.Skip });
}
