using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Servers;
using SimGraph.Hosting.Native.Tracing;
using SimGraph.Hosting.Patching;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Driver.Launching;

/// <summary>Starts processes for runs on the private runtime.</summary>
/// <param name="runtime">A private runtime that matches this version of the simulator.</param>
/// <param name="guest">The assembly whose entry point executes the runs.</param>
/// <param name="machines">The commands, in text form.</param>
/// <param name="cancellation">Cancels the preparation.</param>
internal sealed class RunLauncher(PrivateRuntime runtime, Assembly guest, IReadOnlyList<string> machines, CancellationToken cancellation)
    : IJobRunner
{
    // Each hosted process needs its own processor, and the first is reserved for the simulator.
    private const int SpareProcessors = 9;

    // The variables that the simulator and the runtime need in order to work on this machine. A container inherits no others.
    private static readonly string[] MachineVariables =
    [
        "PATH", "HOME", "TMPDIR", "XDG_CACHE_HOME", "LD_LIBRARY_PATH", "TZDIR", "SSL_CERT_DIR", "SSL_CERT_FILE",
        "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", CallLog.Variable, TrappedInstructions.TrapsCpuidVariable,
    ];

    private readonly string _configuration = RunConfiguration.Write(machines.Select(HostedCommandText.Parse));
    private readonly IReadOnlyList<string> _machines = machines;
    private readonly Lock _repair = new();
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _rewrites = [];
    private string _simulator = Prepare(runtime, guest, machines, cancellation);
    private int _hasPrecompiled;

    public SecretValues Secrets { get; init; } = SecretValues.None;

    /// <summary>The folder that contains the private runtime.</summary>
    public string Cache => Path.GetDirectoryName(Path.GetDirectoryName(runtime.Dotnet))!;

    /// <summary>Names the frameworks on which the runs execute, and how they differ from those of the programs.</summary>
    public string Identity => string.Join('\n', [runtime.Identity, .. Differences.Select(static one => one.Text)]);

    /// <summary>How the libraries of the programs differ from their own.</summary>
    public IReadOnlyList<ServerDifference> Differences { get; } =
    [
        .. from machine in machines
           let fallback = new EarlierFrameworks(Path.GetDirectoryName(runtime.Dotnet)!).FallbackOf(HostedCommandText.Parse(machine).Program)
           where fallback is not null
           select new ServerDifference(fallback.Value.Text, fallback.Value.Remedy, Errors: null),
        .. MachineCheck.Lacks(),
        MachineCheck.NoLibrary,
    ];

    /// <summary>Call before a run that uses rewritten assemblies. Only the first call has an effect.</summary>
    public void Precompile(CancellationToken abort)
    {
        try
        {
            if (Interlocked.Exchange(ref _hasPrecompiled, 1) == 0)
            {
                runtime.PrecompileFrequent(Console.Error.WriteLine, abort);
            }
        }
        catch (OperationCanceledException) when (abort.IsCancellationRequested)
        {
            // The run reports that it was stopped.
        }
    }

    /// <summary>Executes a run in a new process.</summary>
    public RunResult RunOnce(HostedRequest request, Func<RunProcess, HostedRequest, RunResult> run)
    {
        using RunProcess process = Start(request);

        // Services restart often, and compiling their code again would take half of the run.
        return run(process, request with { IsWarm = request.IsWarm || request.Plan.System.Rules.HasContainers });
    }

    public RunResult RunJob(HostedRequest request, Action<string> print, CancellationToken abort)
    {
        using RunProcess process = Start(request);
        return process.Run(request, new ScenarioRequest { Seed = request.Seed, Abort = abort }, line => print(OutputLine.Parse(line).Text));
    }

    public RunProcess Start(HostedRequest request)
    {
        // The cache may be deleted during a campaign.
        lock (_repair)
        {
            runtime.Repair(Console.Error.WriteLine, CancellationToken.None);
            _simulator = File.Exists(_simulator) ? _simulator : Prepare(runtime, guest, _machines, CancellationToken.None);
        }

        return new RunProcess(StartInfoOf(request), CreateRewriter()) { Secrets = Secrets };
    }

    public RewriterProcess CreateRewriter() => new(StartInfoOfRewriter, _rewrites);

    /// <summary>Describes what is fixed when a process starts. A warm process can execute the requests with an equal description.</summary>
    public string SettingsOf(HostedRequest request) =>
        $"{request.Plan.FindsRaces} {request.Plan.ChecksLeaks} {string.Join('\n', StartInfoOf(request).Environment)}";

    /// <summary>Adds what the runs need to the private runtime. Returns the path of the simulator.</summary>
    private static string Prepare(PrivateRuntime runtime, Assembly guest, IReadOnlyList<string> machines, CancellationToken cancellation)
    {
        IEnumerable<string> programs = machines.Select(static machine => HostedCommandText.Parse(machine).Program);
        new EarlierFrameworks(Path.GetDirectoryName(runtime.Dotnet)!).Ensure(programs, Console.Error.WriteLine, cancellation);
        return PrecompiledSimulator.Ensure(runtime, guest, cancellation);
    }

    private static void TuneRuntime(ProcessStartInfo info, bool isDebugged)
    {
        // The runtime's own behavior must not depend on the speed of the machine.
        info.Environment["DOTNET_TieredPGO"] = "0";
        info.Environment["DOTNET_EnableDiagnostics"] = isDebugged ? "1" : "0";

        // Most of a run is loading and compiling. So code pages are not remapped for each method, only very hot methods are compiled
        // twice, and a short run needs no garbage collection. The numbers are hexadecimal.
        info.Environment.TryAdd("DOTNET_EnableWriteXorExecute", "0");
        info.Environment.TryAdd("DOTNET_GCgen0size", "4000000");
        info.Environment.TryAdd("DOTNET_TC_CallCountThreshold", "400");
    }

    private ProcessStartInfo Command(string dotnet, params string[] arguments) =>
        new(dotnet, ["exec", "--runtimeconfig", _configuration, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

    private ProcessStartInfo StartInfoOfRewriter()
    {
        // The rewriter needs no patches, so it takes the copy of the runtime that has more precompiled code.
        string dotnet = runtime.Compiler is null ? Path.Join(InstalledRuntime.Find(runtime.Major).Root, "dotnet") : runtime.Dotnet;
        string program = Path.Join(Path.GetDirectoryName(_simulator), typeof(RunLauncher).Module.Name);
        ProcessStartInfo info = Command(dotnet, "--fx-version", runtime.Version, program, ChannelMarks.RewriterArgument);
        TuneRuntime(info, isDebugged: false);
        return info;
    }

    private ProcessStartInfo StartInfoOf(HostedRequest request)
    {
        ProcessStartInfo info = Command(runtime.Dotnet, _simulator);
        if (request.Plan.System.Rules.HasContainers)
        {
            foreach (string name in info.Environment.Keys.Except(MachineVariables).ToArray())
            {
                info.Environment.Remove(name);
            }
        }

        info.Environment["DOTNET_PROCESSOR_COUNT"] =
            (request.Plan.System.Services.Sum(static one => one.Replicas) + SpareProcessors).ToString(CultureInfo.InvariantCulture);
        TuneRuntime(info, request.IsDebugged);

        // Configuration files rarely change in a run, and watching them would list every folder below the content root.
        info.Environment["DOTNET_hostBuilder__reloadConfigOnChange"] = "false";
        foreach (string proxy in (string[])["http_proxy", "https_proxy", "all_proxy", "no_proxy"])
        {
            info.Environment.Remove(proxy);
            info.Environment.Remove(proxy.ToUpperInvariant());
        }

        // Each hosted process has its own zone and culture. These are for the simulator and for native libraries.
        (info.Environment["TZ"], info.Environment["LANG"]) = ("UTC", "C.UTF-8");
        info.Environment.Remove("LC_ALL");
        info.Environment.Remove("LC_MESSAGES");
        foreach (string[] variable in request.Plan.Variables.Select(static text => text.Split('=', 2)))
        {
            info.Environment[variable[0]] = variable[1];
        }

        return info;
    }
}
