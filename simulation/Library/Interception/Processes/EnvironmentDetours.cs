using System.Collections;
using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;
using SimGraph.Simulation.Interception.Hosts;
using SimGraph.Simulation.Interception.Programs;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Interception.Processes;

/// <summary>Gives each process its own name, processors, variables, command line and assemblies.</summary>
internal static class EnvironmentDetours
{
    private const string EnvironmentType = "System.Environment";

    private static readonly ConditionalWeakTable<AssemblyLoadContext, Assembly[]> AssembliesOfContexts = [];

    private static InterceptedRun Run => InterceptedRun.Current;

    /// <summary>Gives the running process what a built program gets from its caller.</summary>
    public static void Prepare(Assembly entry, string[] commandLine, IReadOnlyDictionary<string, string> variables)
    {
        SetEntryAssembly(entry);
        Run.Process.Part<CommandLine>().AddRange(commandLine);
        variables.ToList().ForEach(static variable => SetVariable(variable.Key, variable.Value));
        Run.World.Trace.Secrets?.AddSettings(variables.Select(static one => KeyValuePair.Create(one.Key, (string?)one.Value)));
    }

    [Replaces(EnvironmentType, "get_MachineName")]
    [Replaces("System.Net.Dns, System.Net.NameResolution", "GetHostName")]
    private static string GetName() => Run.Process.Machine.Name;

    // That is the user of .NET's container images.
    [Replaces(EnvironmentType, "get_UserName")]
    private static string GetUser() => "app";

    [Replaces(EnvironmentType, "get_IsPrivilegedProcess")]
    private static bool IsPrivileged() => false;

    [Replaces(EnvironmentType, "get_ProcessorCount")]
    [Replaces("System.Linq.Parallel.Scheduling, System.Linq.Parallel", "GetDefaultDegreeOfParallelism")]
    private static int GetProcessorCount() => Run.Process.Machine.Options.Processors;

    [Replaces(EnvironmentType, "get_CpuUsage")]
    private static Environment.ProcessCpuUsage GetCpuUsage() => default;

    [Detour(EnvironmentType, "GetEnvironmentVariable")]
    private static bool GetVariable(string? name, out string? result)
    {
        result = name is null ? null : Run.Process.Part<Variables>().GetValueOrDefault(name);
        return name is not null;
    }

    [Replaces(EnvironmentType, "GetEnvironmentVariables")]
    private static IDictionary GetVariables() => new Hashtable(Run.Process.Part<Variables>());

    [Replaces(EnvironmentType, "SetEnvironmentVariable")]
    private static void SetVariable(string name, string? value)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        Run.Process.Part<Variables>().Set(name, value);
        if (Run.Process.Machine == Run.World.Harness)
        {
            Run.Part<ExportedVariables>()[name] = value;
        }
    }

    // The native call would be refused too, but under a lock that every other start of a real process needs.
    [Detour("System.Diagnostics.Process, System.Diagnostics.Process", "StartCore")]
    private static void StartProcess() => throw Run.Refuse("starts a real process");

    // A handler would keep its run in memory, and be called for other tests. A listener would get the events of the real process.
    [Detour("System.AppDomain", "add_DomainUnload")]
    [Detour("System.AppDomain", "add_FirstChanceException")]
    [Detour("System.AppDomain", "add_AssemblyLoad")]
    [Detour("System.Diagnostics.Contracts.Contract", "add_ContractFailed")]
    [Detour("System.Threading.Tasks.TaskScheduler", "add_UnobservedTaskException")]
    [Detour("System.Diagnostics.Tracing.EventListener", ".ctor")]
    [Detour("System.Diagnostics.Tracing.EventListener", "EnableEvents")]
    [Detour("System.Console, System.Console", "add_CancelKeyPress")]
    private static bool Subscribe() => !StaticFields.IsInSharedInitializer;

    [Detour(EnvironmentType, "GetCommandLineArgs")]
    private static bool GetArguments(out string[]? result) =>
        (result = Run.Process.Part<CommandLine>() is [_, ..] arguments ? [.. arguments] : null) is not null;

    [Replaces("System.Reflection.Assembly", "GetEntryAssembly")]
    private static Assembly? GetEntryAssembly() => Run.Process.Part<EntryAssembly>().Value;

    [Replaces("System.Reflection.Assembly", "SetEntryAssembly")]
    private static void SetEntryAssembly(Assembly? assembly) => Run.Process.Part<EntryAssembly>().Value = assembly;

    // The real list depends on what earlier runs have loaded. This one has the core library, and all that the project has in its output.
    [Replaces("System.AppDomain", "GetAssemblies")]
    private static Assembly[] GetAssemblies()
    {
        AssemblyLoadContext context = AssemblyLoadContext.GetLoadContext(GetEntryAssembly() ?? typeof(World).Assembly)!;
        ProgramBuild? build = Run.Process.Build;
        using IDisposable? unwatched = InterceptedRun.PauseWatchdog();
        using var real = new RealScope();
        return [.. build?.Context.Code ?? AssembliesOfContexts.GetOrAdd(context, static context =>
        [
            typeof(object).Assembly,
            .. PatchedRuntime.Assemblies.Select(static one => Path.GetFileNameWithoutExtension(one.File)).Distinct()
                .Select(name => ProgramContext.TryLoad(context, new AssemblyName(name))).OfType<Assembly>(),
        ])];
    }

    private sealed class CommandLine : List<string>;

    private sealed class ExportedVariables : Dictionary<string, string?>;

    private sealed class Variables : Dictionary<string, string>
    {
        public Variables()
        {
            Machine machine = Run.Process.Machine;
            IDictionary inherited = machine == Run.World.Harness ? InterceptedRun.Really(Environment.GetEnvironmentVariables)
                : Run.Part<ExportedVariables>();
            foreach (DictionaryEntry variable in inherited)
            {
                Set((string)variable.Key, (string?)variable.Value);
            }

            machine.Options.Variables.ToList().ForEach(variable => Set(variable.Key, variable.Value));
            Run.World.Trace.Secrets?.AddSettings(
                machine == Run.World.Harness ? [] : this.Select(static one => KeyValuePair.Create(one.Key, (string?)one.Value)));
        }

        public void Set(string name, string? value)
        {
            Remove(name);
            _ = value is not null && TryAdd(name, value);
        }
    }

    // The real one is a test runner, or the command simgraph. A host looks for its controllers there.
    private sealed class EntryAssembly
    {
        public Assembly? Value { get; set; } = InterceptedRun.Really(static () => new StackTrace().GetFrames()
            .Select(static frame => frame.GetMethod()?.DeclaringType).TakeWhile(static type => type != typeof(Scheduler))
            .FirstOrDefault(static type => CallSites.IsOwn(type) && type!.Assembly.EntryPoint is not null) is { } caller
            ? ApplicationName.ProgramOf(caller.Assembly) : Assembly.GetEntryAssembly());
    }
}
