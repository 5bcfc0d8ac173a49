// The package SimGraph.Interception puts a patched copy of .NET's core into the output of a test project, and lists it in deps.json. Its
// patched methods first call their detours, through a table in a thread-static field. That field is set only while a run has the thread.

using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>The patched core library on which this process may run.</summary>
internal static class PatchedRuntime
{
    public const string Package = "SimGraph.Interception";

    private const string HookName = $"{PatchedFiles.HookType}, System.Private.CoreLib";

    private static readonly ConditionalWeakTable<AssemblyLoadContext, Type?> RunsOfContexts = [];
    private static readonly Type? Hook = RuntimeMembers.FindType(PatchedFiles.HookType);

    // A command has not loaded the package, so it is taken from the output of the user's project.
    private static readonly Lazy<Assembly> LoadedPackage = new(static () =>
        AssemblyLoadContext.GetLoadContext(typeof(World).Assembly)!.LoadFromAssemblyPath(Path.Join(OutputFolder, $"{Package}.dll")));

    private static readonly Lazy<Func<World, IInterception>> Factory =
        new(static () => MethodOfPackage("Create").CreateDelegate<Func<World, IInterception>>());

    /// <summary>Whether this process runs on a patched copy, even one that serves only Coyote tests.</summary>
    public static bool IsCopy => Hook is not null;

    /// <summary>Whether the copy asks simulated runs.</summary>
    public static bool IsLoaded { get; } = RuntimeMembers.FindField(Hook, PatchedFiles.RunField) is not null;

    /// <summary>The output folder of the project that has the copy, with a separator at its end.</summary>
    public static string OutputFolder { get; } = IsLoaded ? Path.GetFullPath(Path.Join(typeof(object).Assembly.Location, "../../../")) : "";

    /// <summary>The assemblies of that project, relative to its output folder.</summary>
    public static (string File, bool IsRewritten)[] Assemblies { get; } = !IsLoaded ? []
        : [.. File.ReadLines(Path.Join(OutputFolder, PatchedFiles.Folder, PatchedFiles.Assemblies))
        .Select(static line => (line[1..], line[0] == '+'))];

    /// <summary>Why no run may use the patched copy; null if it fits the installed .NET and the output.</summary>
    public static string? Problem { get; } = IsLoaded ? FindProblem() : null;

    /// <summary>
    /// Why the code of a project with the package would reach the real computer, as after <c>dotnet publish</c>; null without the package.
    /// A command enters the load context of the user's assembly.
    /// </summary>
    public static string? Absence => IsLoaded || RunsOfContexts.GetOrAdd(
        AssemblyLoadContext.CurrentContextualReflectionContext ?? AssemblyLoadContext.Default,
        static _ => Type.GetType($"{PatchedFiles.RunType}, {Package}")) is null ? null
        : $"the project has the package {Package}, but this process runs on plain .NET, where files and sockets are real. Run the output "
            + "of `dotnet build`, not of `dotnet publish`, on the kind of system that has built it, and look for the warning SIMGRAPH001";

    public static Assembly PackageAssembly => LoadedPackage.Value;

    /// <summary>The run that has this thread; null while .NET behaves as usual.</summary>
    [field: ThreadStatic]
    public static IInterception? Current { get; private set; }

    /// <summary>Whether a schedule of Coyote has this thread.</summary>
    [field: ThreadStatic]
    public static bool IsInSchedule { get; set; }

    public static IInterception Intercept(World world)
    {
        using Scope real = Use(null);
        return Factory.Value(world);
    }

    /// <summary>Returns a static method through which the simulator, which does not reference the package, calls it.</summary>
    public static MethodInfo MethodOfPackage(string name) =>
        RuntimeMembers.Method(PackageAssembly.GetType(PatchedFiles.RunType, throwOnError: true)!, name);

    /// <summary>Counts the start or the end of a run. Rewritten code calls its hooks only while one is in progress.</summary>
    public static void CountRuns(int change) => Interlocked.Add(ref Runs(null), change);

    /// <summary>The same for a run that wants to hear of accesses to memory.</summary>
    public static void CountWatchers(int change) => Interlocked.Add(ref Watchers(null), change);

    /// <summary>Gives this thread to a run until the result is disposed; null lets .NET behave as usual.</summary>
    public static Scope Use(IInterception? run)
    {
        var scope = new Scope(Current);
        Set(run);
        return scope;
    }

    /// <summary>Returns the addresses of an assembly's detours, in the order in which the patcher has numbered them.</summary>
    /// <param name="assembly">The assembly.</param>
    /// <param name="table">The field that takes the result.</param>
    public static nint[]? DetoursIn(Assembly assembly, string table) =>
        RuntimeMembers.FindField(Hook, table + PatchedFiles.ClassesSuffix)?.GetRawConstantValue() is not string classes ? null :
        [
            .. from name in classes.Split(' ')
               from method in assembly.GetType(name, throwOnError: true)!.GetMethods(RuntimeMembers.Any | BindingFlags.DeclaredOnly)
                   .OrderBy(static method => method.MetadataToken)
               where method.IsDefined(typeof(DetourAttribute))
               select method.MethodHandle.GetFunctionPointer(),
        ];

    private static void Set(IInterception? run)
    {
        if (Current != run)
        {
            Current = run;
            DetoursOfThread(null) = run?.Detours;
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = PatchedFiles.RunField)]
    private static extern ref nint[]? DetoursOfThread([UnsafeAccessorType(HookName)] object? hook);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = PatchedFiles.RunsField)]
    private static extern ref int Runs([UnsafeAccessorType(HookName)] object? hook);

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = PatchedFiles.WatchersField)]
    private static extern ref int Watchers([UnsafeAccessorType(HookName)] object? hook);

    private static string? FindProblem()
    {
        // A patch keeps the version ID of the module.
        Module core = typeof(object).Module;
        string installed = Path.Join(DotNetCode.Folder, Path.GetFileName(core.Assembly.Location));
        if (!Holds(installed, metadata => metadata.GetGuid(metadata.GetModuleDefinition().Mvid) == core.ModuleVersionId))
        {
            return $"{Package} has patched a copy of .NET {Environment.Version}, but the installed .NET in {DotNetCode.Folder} is another "
                + "build. Run `dotnet build` again";
        }

        static bool HasBridge(MetadataReader metadata) => metadata.TypeDefinitions.Reverse()
            .Any(type => metadata.StringComparer.Equals(metadata.GetTypeDefinition(type).Name, PatchedFiles.BridgeType));
        return Assemblies.Where(static one => one.IsRewritten).Select(static one => Path.Join(OutputFolder, one.File))
            .FirstOrDefault(static path => File.Exists(path) && !Holds(path, HasBridge)) is { } original
            ? $"{Package} has not rewritten {original}. Run `dotnet build` again, and look for the warning SIMGRAPH001" : null;
    }

    private static bool Holds(string assembly, Func<MetadataReader, bool> condition)
    {
        using var image = new PEReader(File.OpenRead(assembly));
        return condition(image.GetMetadataReader());
    }

    internal readonly struct Scope(IInterception? outer) : IDisposable
    {
        public void Dispose() => Set(outer);
    }
}
