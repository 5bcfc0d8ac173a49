using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.Loader;
using SimGraph.Hosting.Patching;
using SimGraph.Posix.Files;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>Answers the calls that <see cref="ProcessStubs"/> inserts, so that a process sees only itself.</summary>
internal static class ProcessCalls
{
    private static readonly object Unanswered = DBNull.Value;
    private static readonly Assembly Core = typeof(object).Assembly;

    /// <summary>The entry point that the private runtime's hook calls.</summary>
    public static object? Answer(int call, object? first, object? second, object? third)
    {
        HostedProcess? process = Caller.Process;
        return (ProcessCall)call switch
        {
            ProcessCall.GetVariable when process is not null && first is string name => process.Statics.Variables.GetValueOrDefault(name),
            ProcessCall.SetVariable when process is not null => SetVariable(process, (string)first!, (string?)second),
            ProcessCall.GetVariables when process is not null => new Hashtable(process.Statics.Variables),
            ProcessCall.GetAssemblies when process is not null => process.Statics.Loaded.ToArray(),
            ProcessCall.LoadPath => LoadPath(process, (AssemblyLoadContext)first!, (string?)second),
            ProcessCall.LoadBytes => OwnerOf(process, (AssemblyLoadContext)first!) is { } owner
                ? Show(process, owner.LoadPlugIn((AssemblyLoadContext)first!, (byte[])second!, (byte[])third!, location: string.Empty))
                : Unanswered,

            // VisibleAssemblies raises the event.
            ProcessCall.RaiseLoad => null,
            ProcessCall.ChooseContext => ChooseContext(process, (AssemblyName)first!, (Assembly?)second, (Assembly?)third),

            // The framework caches what it finds by type name, so such a request may be missing in a warm process.
            ProcessCall.Loaded => first is Assembly loaded && (second is null || !ProcessAssemblies.IsFramework(loaded))
                ? Show(process, loaded) : first,
            ProcessCall.Defined => Define(process, (AssemblyBuilder)first!),
            ProcessCall.Resolved => first ?? (ProcessAssemblies.Of((AssemblyLoadContext)second!) ?? process?.Assemblies)
                ?.FallBack((AssemblyLoadContext)second!, (AssemblyName)third!),
            ProcessCall.Location => Locate(process, (Assembly)second!) ?? first,
            ProcessCall.References => process is null ? first : OriginalReferences((AssemblyName[])first!, (Assembly)second!),
            ProcessCall.CodeBase => Locate(process, (Assembly)second!) switch
            {
                null => first,
                "" => null,
                var path => $"file://{path}",
            },
            ProcessCall.ModulePath => Locate(process, ((Module)second!).Assembly) switch
            {
                null => first,
                "" => "<Unknown>",
                var path => path,
            },
            ProcessCall.LibraryPath => (first is string path ? process?.Assemblies.Sqlite.PathOfCopy(RealPathOf(path)) : null)
                ?? RealPathOf((string?)first),
            ProcessCall.RealPath => RealPathOf((string?)first),
            ProcessCall.FullPath => process is not null && first is string path && path.Contains("..", StringComparison.Ordinal)
                ? process.Command.Mounts.Leave(Path.Combine(process.Descriptors.WorkingFolder, path)) ?? path : first,

            // Services send and store stack traces, and each clone builds in another folder. Tests find their snapshots by these paths.
            ProcessCall.SourceFile => process is { MainReplacement: null } && first is string path
                ? path.Split('/', '\\')[^1] : first,
            ProcessCall.StopActivity => ProgramSpans.OnStop(process, second!),
            ProcessCall.SkipActivity => ProgramSpans.OnSkip(process, first!, (string?)second),
            _ => Unanswered,
        };
    }

    /// <summary>The entry point for the paths of system calls.</summary>
    public static nint MapPath(nint path) => Caller.Process?.Statics.Content?.Map(path) ?? path;

    /// <summary>Translates a full path of the calling process for native code, which sees only real files.</summary>
    [return: NotNullIfNotNull(nameof(path))]
    public static string? RealPathOf(string? path) =>
        path is ['/', ..] && Caller.Process is { } process ? process.Files.Lower.RealPathOf(PlaceOf(process, path)) ?? path : path;

    private static string PlaceOf(HostedProcess process, string path)
    {
        path = Path.GetFullPath(path);
        path = process.Statics.Content?.Map(path) ?? path;
        return MachineFiles.Resolve(process.Machine, process.Files.Lower, path, followsLast: true, out string place) == 0
            ? place : MachineFiles.PathOf(path);
    }

    private static string? Locate(HostedProcess? process, Assembly assembly)
    {
        string? path = ProcessAssemblies.Locate(assembly);
        return process is null || path is null or "" || ProcessAssemblies.IsFramework(assembly) ? path : process.Command.Mounts.Show(path);
    }

    // Rewriting appends a reference to the core library. Outside the framework, code is compiled against reference assemblies instead.
    private static AssemblyName[] OriginalReferences(AssemblyName[] references, Assembly assembly) =>
        ProcessAssemblies.IsFramework(assembly) ? references
            : [.. references.Where(static (name, index) => index == 0 || name.FullName != Core.FullName)];

    private static object? SetVariable(HostedProcess process, string name, string? value)
    {
        // Both are C strings.
        name = name.Split('\0')[0];
        if (value is null)
        {
            process.Statics.Variables.Remove(name);
        }
        else
        {
            process.Statics.Variables[name] = value.Split('\0')[0];
        }

        return null;
    }

    /// <summary>Null for the simulator's own loads. The JIT compiler may ask a plug-in's context on a thread of the runtime.</summary>
    private static ProcessAssemblies? OwnerOf(HostedProcess? process, AssemblyLoadContext context) => ProcessAssemblies.IsLoading ? null
        : process?.Assemblies ?? (context is ProcessAssemblies ? null : ProcessAssemblies.Of(context));

    private static object LoadPath(HostedProcess? process, AssemblyLoadContext context, string? path)
    {
        if (path is null || OwnerOf(process, context) is not { } owner)
        {
            return Unanswered;
        }

        if (!File.Exists(path))
        {
            return Unanswered;
        }

        return process is not null && MachineFiles.Find(process.Machine, PlaceOf(process, path)) is not null
            ? Show(process, owner.LoadPlugIn(context, File.ReadAllBytes(path), [], path))
            : Show(process, owner.LoadPlugIn(context, RealPathOf(path), location: RealPathOf(path)));
    }

    // The runtime takes the load context from the assembly that asks. The core library, as in AppDomain.Load, has the simulator's, and
    // compiled expressions have that of the first process. The core library keeps the framework types that it requests for itself.
    private static ProcessAssemblies? ChooseContext(HostedProcess? process, AssemblyName name, Assembly? requester, Assembly? caller)
    {
        Assembly asking = requester ?? caller ?? Core;
        bool isShared = asking == Core ? caller is not null || !ProcessAssemblies.IsSimulatorDependency(name)
            : asking.IsDynamic && IsCachedByFramework(asking);
        return isShared ? process?.Assemblies : null;
    }

    private static AssemblyBuilder Define(HostedProcess? process, AssemblyBuilder builder)
    {
        if (!IsCachedByFramework(builder))
        {
            PropertyInfo? loaded = builder.GetType().GetProperty("InternalAssembly", BindingFlags.Instance | BindingFlags.NonPublic);
            process?.Statics.Loaded.Add((Assembly)loaded!.GetValue(builder)!);
        }

        return builder;
    }

    // These dynamic assemblies contain compiled expressions and their delegate types. They are defined once for many runs.
    private static bool IsCachedByFramework(Assembly assembly) =>
        assembly.GetName().Name is "Anonymously Hosted DynamicMethods Assembly" or "Snippets";

    private static Assembly Show(HostedProcess? process, Assembly assembly)
    {
        if (process is not null && ProcessAssemblies.Of(assembly) == process.Assemblies)
        {
            process.Statics.Loaded.Add(assembly);
        }

        return assembly;
    }
}
