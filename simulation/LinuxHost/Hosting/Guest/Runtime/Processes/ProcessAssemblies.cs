// Each process loads its own copies of all assemblies, including the framework. Its statics, socket threads, consoles and connection pools
// are therefore private, and end with it.

using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Reuse;
using SimGraph.Hosting.Guest.Runtime.Rewriting;
using SimGraph.Hosting.Guest.Runtime.Sqlite;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Loads private copies of all assemblies except System.Private.CoreLib and <see cref="Shared"/>.</summary>
internal sealed partial class ProcessAssemblies : AssemblyLoadContext
{
    private const string CoreName = "System.Private.CoreLib";
    private readonly AssemblyDependencyResolver _resolver;
    private readonly string _program;
    private readonly string _link;
    private readonly RewrittenAssemblies _rewritten;
    private readonly HookReview _hooks;
    private readonly ProgramFrameworks _frameworks;
    private readonly HashSet<string> _newer;

    /// <param name="program">The path of the assembly that contains <c>Main</c>.</param>
    /// <param name="number">Unique within the operating system process.</param>
    /// <param name="frameworks">Those of the program.</param>
    /// <param name="rewritten">Loads the assemblies.</param>
    /// <param name="hooks">Learns of each loaded assembly.</param>
    public ProcessAssemblies(string program, int number, ProgramFrameworks frameworks, RewrittenAssemblies rewritten, HookReview hooks)
        : base("Default")
    {
        _program = program;
        _rewritten = rewritten;
        _hooks = hooks;
        _resolver = new AssemblyDependencyResolver(program);
        _link = frameworks.CreateLinks(number);
        Statics = rewritten.ResetsStatics ? new UsedStatics() : null;
        _frameworks = frameworks;
        string[] own = Directory.GetFiles(Path.GetDirectoryName(program)!, "*.dll");
        _newer = [.. own.Where(IsNewerThanFramework).Select(static path => Path.GetFileName(path))];
        IEnumerable<string> names = own.Concat(frameworks.Used.SelectMany(static folder => Directory.GetFiles(folder, "*.dll")))
            .Select(static path => Path.GetFileNameWithoutExtension(path)).Distinct().Order(StringComparer.Ordinal);
        Properties = RuntimeProperties.Of(
            program, frameworks.Used, names.Select(name => PathOf(new AssemblyName { Name = name })).OfType<string>().Select(WithoutLink));
    }

    /// <summary>Null if the assemblies cannot be reused.</summary>
    public UsedStatics? Statics { get; }

    public CallPlans CallPlans => _rewritten.CallPlans;

    public KnownFrames Frames { get; } = new();

    public SqliteLibraries Sqlite { get; } = new();

    /// <summary>Whether an assembly beside the program is found even if deps.json omits it, as in VSTest's test host.</summary>
    public bool SearchesOwnFolder { get; set; }

    /// <summary>The paths of assemblies that the simulator adds to those of the program.</summary>
    public IReadOnlyList<string> Added { get; set; } = [];

    /// <summary>An assembly of the simulator whose types it exchanges with the process. It is neither copied nor rewritten.</summary>
    public Assembly? Shared { get; set; }

    /// <summary>Receives true before an assembly is rewritten and loaded, and false afterwards.</summary>
    public Action<bool>? LoadListener { get; init; }

    public Assembly? Entry { get; private set; }

    /// <summary>See <see cref="RuntimeProperties.Of"/>.</summary>
    public IReadOnlyDictionary<string, string> Properties { get; }

    /// <summary>Whether a real file is one of the <see cref="OwnAssemblies"/>.</summary>
    public bool IsOwn(string path) => Caller.Unsimulated(() => _rewritten.IsOwn(path));

    /// <summary>Makes the program the entry assembly of the running process.</summary>
    public Assembly LoadEntry(VisibleAssemblies visible)
    {
        Assembly program = Entry ??= Caller.Unsimulated(() => LoadProgram(_program));
        Assembly.SetEntryAssembly(program);
        visible.Add(program);
        return program;
    }

    /// <summary>Returns the exit code, or null if <c>Main</c> returns void.</summary>
    public int? RunEntryPoint(string[] arguments, VisibleAssemblies visible)
    {
        MethodInfo entry = LoadEntry(visible).EntryPoint ?? throw new InvalidOperationException($"{_program} has no Main");
        object?[]? given = entry.GetParameters().Length == 0 ? null : [arguments];
        return entry.Invoke(null, BindingFlags.DoNotWrapExceptions, null, given, null) as int?;
    }

    protected override Assembly? Load(AssemblyName assemblyName)
    {
        if (assemblyName.Name == CoreName)
        {
            return null;
        }

        // The runtime may load an assembly between a system call and the read of its errno.
        return Caller.Unsimulated(() => assemblyName.Name == Shared?.GetName().Name ? Shared : LoadOrNoteMissing(assemblyName));
    }

    // The runtime would look for a full path among the real files. The patched TryLoad translates it.
    protected override nint LoadUnmanagedDll(string unmanagedDllName) =>
        unmanagedDllName.StartsWith('/') && NativeLibrary.TryLoad(unmanagedDllName, out nint library) ? library
            : LoadLibrary(unmanagedDllName);

    // The framework keeps its own native libraries, also in a self-contained program.
    private nint LoadLibrary(string unmanagedDllName) =>
        unmanagedDllName.StartsWith("libSystem.", StringComparison.Ordinal) ? 0 : Caller.Unsimulated(() =>
        {
            string? path = _resolver.ResolveUnmanagedDllToPath(unmanagedDllName);
            path = path is null ? Sqlite.Search(unmanagedDllName, Path.GetDirectoryName(_program)!) : Sqlite.PathOfCopy(path) ?? path;
            return path is null ? 0 : LoadUnmanagedDllFromPath(path);
        });

    private Assembly LoadProgram(string path) => LoadInto(this, path, WithoutLink(path));

    private Assembly LoadPatched(AssemblyLoadContext context, string path)
    {
        bool isFramework = ProgramFrameworks.Contains(WithoutLink(path));
        LoadListener?.Invoke(true);
        try
        {
            string[] folders = isFramework ? [] : [Path.GetDirectoryName(path)!, Path.GetDirectoryName(_program)!];
            Assembly loaded = _rewritten.Load(context, path, folders);
            _hooks.OnLoad(loaded.GetName().Name!, WithoutLink(path), other => PathOf(new AssemblyName { Name = other }));
            return loaded;
        }
        finally
        {
            LoadListener?.Invoke(false);
        }
    }

    private string WithoutLink(string path) =>
        path.StartsWith(_link, StringComparison.Ordinal) ? ProgramFrameworks.Runtime + path[_link.Length..] : path;

    private string? PathOf(AssemblyName name)
    {
        string file = $"{name.Name}.dll";
        return !_newer.Contains(file) && _frameworks.Find(file) is { } path ? _link + path[ProgramFrameworks.Runtime.Length..]
            : _resolver.ResolveAssemblyToPath(name) ?? UnlistedFileOf(file) ?? Added.FirstOrDefault(one => Path.GetFileName(one) == file);
    }

    private string? UnlistedFileOf(string file) =>
        SearchesOwnFolder && Path.Join(Path.GetDirectoryName(_program), file) is var path && File.Exists(path) ? path : null;

    // Follows the rule of the .NET host: a package of the program replaces the framework's assembly if its version is higher. A file
    // that deps.json does not list is left from an earlier build.
    private bool IsNewerThanFramework(string path)
    {
        if (_frameworks.Find(Path.GetFileName(path)) is not { } other
            || _resolver.ResolveAssemblyToPath(new AssemblyName { Name = Path.GetFileNameWithoutExtension(path) }) is null)
        {
            return false;
        }

        int order = Comparer<Version>.Default.Compare(
            AssemblyName.GetAssemblyName(path).Version, AssemblyName.GetAssemblyName(other).Version);

        // A self-contained program may bring a later patch of the framework, in which the simulator intercepts nothing.
        bool isSelfContained = File.Exists(Path.Join(Path.GetDirectoryName(path), $"{CoreName}.dll"));
        return order > 0 || (order == 0 && !isSelfContained && FileVersionOf(path) > FileVersionOf(other));
    }

    private static Version FileVersionOf(string path)
    {
        FileVersionInfo version = FileVersionInfo.GetVersionInfo(path);
        return new Version(version.FileMajorPart, version.FileMinorPart, version.FileBuildPart, version.FilePrivatePart);
    }
}
