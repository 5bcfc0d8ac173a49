// All hosted processes share System.Private.CoreLib. Its static fields that describe a process are exchanged whenever a process starts or
// stops running. What the runtime keeps in native memory, such as variables and the list of assemblies, is replaced by ProcessCalls.

using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Simulation.Kernel.Threads;

namespace SimGraph.Hosting.Guest.Runtime.Processes;

/// <summary>The state of one process that would otherwise belong to the operating system process.</summary>
internal sealed class ProcessStatics
{
    private const BindingFlags Private = BindingFlags.Static | BindingFlags.Instance | BindingFlags.NonPublic;

    // In the order in which ICU reads them.
    private static readonly string[] LocaleVariables = ["LC_ALL", "LC_MESSAGES", "LANG"];

    private readonly StaticsExchange _fields = new();
    private bool _hasRaisedExit;

    /// <summary>Call while no process is running.</summary>
    public ProcessStatics(HostedCommand command, ProcessAssemblies assemblies)
    {
        Loaded = new VisibleAssemblies(assemblies);
        Content = command.WorkingFolder is null
            ? new ProgramContent(command, Environment.CurrentDirectory, ProgramEnvironment.WorkingFolderOf(command)) : null;
        SetVariables(command);
        SetCulture(command);
        SetLoadContext(assemblies);

        string real = $"{Path.GetDirectoryName(command.Program)}/", shown = $"{command.Mounts.Show(real).TrimEnd('/')}/";
        var data = new Dictionary<string, object?>((Dictionary<string, object?>)_fields["s_dataStore"]!);
        foreach ((string name, string value) in assemblies.Properties)
        {
            // Some values are lists of paths.
            data[name] = $":{value}".Replace($":{real}", $":{shown}", StringComparison.Ordinal)[1..];
        }

        _fields["s_dataStore"] = data;
        _fields["s_commandLineArgs"] = command.Arguments.Prepend(command.Mounts.Show(command.Program)).ToArray();
        _fields.Number("s_taskSchedulerIdCounter") = TaskScheduler.Default.Id;
        _fields["s_switches"] = _fields["s_domain"] = _fields["s_nativeDllResolveMap"] = null;
        foreach (string field in (string[])["s_cachedData", "s_loadfile", "s_loadFromAssemblyList"])
        {
            _fields[field] = Activator.CreateInstance(_fields[field]!.GetType(), nonPublic: true);
        }
    }

    /// <summary>The environment variables.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    public VisibleAssemblies Loaded { get; }

    /// <summary>Null if the command names a working folder.</summary>
    public ProgramContent? Content { get; }

    /// <summary>The values of variables that handlers have returned.</summary>
    public PinnedTexts Texts { get; } = new();

    /// <summary>Call when the process starts running, and again when it stops.</summary>
    public void Exchange() => _fields.Exchange();

    /// <summary>Raises <see cref="AssemblyLoadContext.Unloading"/> and <see cref="AppDomain.ProcessExit"/>, once.</summary>
    public void RaiseExit()
    {
        if (!_hasRaisedExit)
        {
            _hasRaisedExit = true;
            Call("OnProcessExit");
        }
    }

    /// <summary>Raises <see cref="AppDomain.UnhandledException"/> in the running process.</summary>
    public static void RaiseUnhandled(Exception exception) => Call("OnUnhandledException", exception);

    private static void Call(string method, params object[] arguments) =>
        typeof(AppContext).GetMethod(method, Private, Type.GetTypeArray(arguments))!
            .Invoke(null, BindingFlags.DoNotWrapExceptions, null, arguments, null);

    private void SetVariables(HostedCommand command)
    {
        foreach (DictionaryEntry inherited in Environment.GetEnvironmentVariables())
        {
            if (!ProgramEnvironment.IsPersonal((string)inherited.Key))
            {
                Variables[(string)inherited.Key] = (string)inherited.Value!;
            }
        }

        // The inherited value is the simulator's own, and reveals the number of machines.
        Variables.Remove(PoolSettings.ProcessorsVariable);
        foreach (string[] variable in command.Defaults.Concat(command.Variables).Select(static text => text.Split('=', 2)))
        {
            Variables[variable[0]] = variable[1];
        }
    }

    // ICU reads the default locale from the variables of the operating system process.
    private void SetCulture(HostedCommand command)
    {
        string? locale = LocaleVariables.Select(Variables.GetValueOrDefault).FirstOrDefault(static value => value is not null);
        _fields["s_userDefaultCulture"] = CultureOf(locale ?? command.Culture);
        _fields["s_userDefaultUICulture"] = CultureOf(locale);
    }

    private static CultureInfo CultureOf(string? locale)
    {
        try
        {
            return locale?.Split('.', '@')[0] is { } name and not ("C" or "POSIX")
                ? CultureInfo.GetCultureInfo(name.Replace('_', '-')) : CultureInfo.InvariantCulture;
        }
        catch (CultureNotFoundException)
        {
            // Globalization is invariant, or the locale is malformed.
            return CultureInfo.InvariantCulture;
        }
    }

    // The assemblies of the process take the place of the default load context. An earlier process may have used them.
    private void SetLoadContext(ProcessAssemblies assemblies)
    {
        foreach (string field in (string[])["_resolving", "_resolvingUnmanagedDll", "_unloading", "_id"])
        {
            typeof(AssemblyLoadContext).GetField(field, Private)!.SetValue(assemblies, null);
        }

        _fields["s_loadContext"] = assemblies;
        _fields["s_allContexts"] = new Dictionary<long, WeakReference<AssemblyLoadContext>> { [0] = new(assemblies) };
        _fields.Number("s_nextId") = 1;
    }
}
