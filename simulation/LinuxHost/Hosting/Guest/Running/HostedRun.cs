using System.Diagnostics;
using SimGraph.Hosting.Guest.Runtime.Channel;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Stops;
using SimGraph.Hosting.Guest.Systems;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Native;
using SimGraph.Posix;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Exceptions;
using SimGraph.Runtime;
using SimGraph.Simulation.Interception.Races.Detection;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Running;

/// <summary>One run of hosted programs in a simulated world.</summary>
internal sealed class HostedRun(HostedRequest request, ProgramLoader loader, ParentChannel parent, IRunExtension? extension)
{
    private static readonly TimeSpan DebuggerPoll = TimeSpan.FromMilliseconds(100);

    private readonly List<HostedProcess> _processes = [];
    private readonly NativeMachines _natives = new(request.Plan);
    private readonly RaceLog _races = new(request.Plan);
    private readonly FirstBootRun? _firstBoot = request.FirstBootFolder is { } folder ? new(folder) : null;
    private SystemSupervisor? _system;
    private ThreadControl? _threads;
    private RunVerdicts? _verdicts;
    private SharedKernel? _kernel;

    /// <summary>Executes the run on the current thread.</summary>
    public RunResult Run()
    {
        if (request.IsDebugged)
        {
            WaitForDebugger();
        }

        ParentChannel? choices = request.AsksForChoices ? parent : null;
        var options = new WorldOptions
        {
            Seed = request.Seed,
            Start = request.Plan.Calendar.Start(),
            VirtualTimeMax = request.Plan.Calendar.Duration ?? RunCalendar.DurationMax,
            Choices = extension?.ChoicesOf(choices) ?? StrategyChoices.Of(request.Plan.Scheduling, choices, request.Seed),
            TraceListener = request.SendsEvents ? parent.SendEvent : null,
            StopAtStep = request.StopAtStep,
            BreakAtStep = request.BreakAtStep,
            Variation = request.Variation,
            Network = new NetworkOptions { Faults = request.Plan.Network },
            HostsPrograms = true,
        };
        var world = new World(options);
        using UsedInputs? inputs = request.ListsInputs ? new(Path.GetDirectoryName(ProgramFrameworks.Runtime)!) : null;
        using var errors = new SimulatorErrors();
        using ProgramStacks? stacks = request.CapturesStacks ? new ProgramStacks() : null;
        world.Trace.Stacks = stacks is null ? null : stacks.Capture;
        _kernel = new SharedKernel(world, CheckWaits) { UsingRealPath = OnUsingRealPath };
        _threads = SimulatorHook.Install(world);
        if (request.Plan.FindsRaces)
        {
            MemoryCalls.Install();
        }

        _threads.Scheduling = request.Plan.Scheduling;
        _verdicts = new RunVerdicts(world, request, _processes, _natives, _threads, parent, _kernel.Causes);
        RunResult result = world.Run(SuperviseAsync) with { SwitchPlaces = [.. _threads.SwitchedPlaces] };
        _processes.ForEach(static process => process.Descriptors.FlushConsole());
        if (result.Stopped)
        {
            parent.Write(world.Now, "world", isError: false, $"stopped before step {request.StopAtStep}\n{DescribeThreads()}");
        }

        if (result.Violation is null)
        {
            request.Export?.Write(world.Machines[^1].Disk.Image);
            _firstBoot?.Save();
        }

        result = _kernel.Refusals.Explain(_verdicts.Explain(_races.AddTo(result)));
        result = result.Violation is not null || extension is { HasFailed: true } ? errors.Explain(result) : result;
        _natives.Release();
        if (extension?.Complete(result, inputs) is { } workload)
        {
            parent.SendWorkload(workload);
        }

        result = _system is null ? result : new RunExercise(request.Plan, _system.Machines, _kernel.Traffic).AddTo(result);
        result = RunGaps.Add(result, [.. request.Plan.System.Gaps, .. NotedGaps.EndRun()]);
        return _system is null ? result : _system.Explain(result) with { BegunFaults = _system.BegunFaults, Calls = _system.ListedCalls };
    }

    /// <summary>Frees the threads and mappings of the run, so that this process can execute another.</summary>
    public void Release()
    {
        _threads!.EndAll();
        _processes.ForEach(static process => process.Mappings.Free());
    }

    private void OnUsingRealPath(string path)
    {
        UsedInputs.Current?.AddPath(path);
        parent.SendUsedPath(path);
    }

    private void CheckWaits()
    {
        _processes.ForEach(static process => process.CheckWaits());
        _natives.CheckWaits();
    }

    private void WaitForDebugger()
    {
        // Avoids Environment.ProcessId, which would cache the real id and expose it to the programs.
        string? id = new DirectoryInfo("/proc/self").LinkTarget;
        parent.Write(TimeSpan.Zero, "world", isError: false, $"Attach a debugger to process {id}; waiting for it.");
        while (!Debugger.IsAttached)
        {
            Thread.Sleep(DebuggerPoll);
        }
    }

    private async Task SuperviseAsync(World world, IPlatform harness)
    {
        await using var system = new SystemSupervisor(request.Plan, world, harness, _verdicts!, _kernel!.Faults, parent, Boot);
        _system = system;
        _kernel.Names = system.Names.Resolve;
        _kernel.MachinesNamed = system.Names.MachinesNamed;
        _kernel.PublishedPorts = system.Names.FindPublished;
        _kernel.IsReadOnly = (machine, place) => system.Machines.ReplicaOf(machine).Volumes.IsReadOnly(place);
        extension?.Attach(system, _kernel, _verdicts!);
        await (_firstBoot?.RunAsync(system.Machines, _kernel) ?? system.RunAsync());
    }

    private Incarnation Boot(Machine machine, HostedCommand command)
    {
        command = ProgramEnvironment.Complete(command, _system!.Machines.ServiceOf(machine), request.Plan);
        command = extension?.Announce(machine, command) ?? command;
        command = _system.Machines.ServiceOf(machine).IsNative ? NativeDotnet.CommandOf(command, request.DotnetFolder) : command;
        return machine.Boot((platform, stop) => ProgramKind.IsNative(command.Program) ? RunNativeAsync(machine, command, platform, stop)
            : StartAsync(machine, command, platform, stop));
    }

    private async Task RunNativeAsync(Machine machine, HostedCommand command, IPlatform platform, CancellationToken stop)
    {
        IProgramOutput output = _firstBoot ?? _system!.OutputOf(machine);
        NativeProgram program = _natives.Add(machine, platform, _kernel!, command, extension?.Watch(machine, output) ?? output);
        extension?.OnStart(program);
        _system!.OnStart(program);
        OnExit(program, new HostedExit(await program.RunAsync(stop), Failure: null));
        machine.ExitHosted(failure: null);

        // The incarnation has ended, so this task must not.
        await new TaskCompletionSource().Task;
    }

    private void OnExit(MachineProgram program, HostedExit exit)
    {
        bool isAccepted = _system!.OnExit(program, exit);
        if (extension?.OnExit(program, exit) != true && !isAccepted)
        {
            _verdicts!.OnExit(program, exit);
        }
    }

    private Task StartAsync(Machine machine, HostedCommand command, IPlatform platform, CancellationToken stop)
    {
        UsedInputs.Current?.AddProgram(command.Program);
        int processor = TakeProcessor();
        ProcessAssemblies assemblies = loader.Load(command.Program, machine.Process!);
        HostedService service = _system!.Machines.ServiceOf(machine);
        bool checksLeaks = request.Plan.ChecksLeaks && !service.MayLeak;
        HostedProcess? process = null;
        process = new HostedProcess(
            _threads!, machine, platform, _kernel!, command, processor, assemblies, _system.OutputOf(machine), checksLeaks, Ended)
        {
            AllowedCalls = request.Plan.AllowedCalls,
            Races = { ChecksCollections = !request.Plan.IgnoredChecks.Contains(HostedChecks.CollectionRace) },
            Detector = request.Plan.HasRaceDetector
                ? new RaceDetector(StackText.OfCaller, Caller.Unsimulated, assemblies.CallPlans)
                : null,
            DisablesRuntimeMeter = request.Plan.System.Rules.HasContainers,
        };
        process.Observer = checksLeaks ? new ServiceObserver(process) : null;
        extension?.OnStart(process);
        _processes.Add(process);
        _system.OnStart(process);
        _races.Attach(process);
        return process.RunAsync(stop);

        void Ended(HostedExit exit)
        {
            OnExit(process!, exit);
            _verdicts!.CheckLeaks(process!, exit);
        }
    }

    private string DescribeThreads() => string.Join(
        Environment.NewLine,
        _processes.Where(static process => process.IsAlive)
            .Select(static process => process.DescribeThreads()).Concat(_natives.Running.SelectMany(NativeWaitReport.Lines)));

    // Processor 0 is reserved for the simulator. A number is reused after its process has ended.
    private int TakeProcessor()
    {
        foreach (HostedProcess ended in _processes.Where(static process => !process.IsAlive))
        {
            ended.Descriptors.FlushConsole();
            ended.Mappings.Free();
        }

        _processes.RemoveAll(static process => !process.IsAlive);
        for (int processor = 1; processor < CoreLibrary.ProcessorsMax; processor++)
        {
            if (_processes.TrueForAll(process => process.Processor != processor))
            {
                CoreLibrary.ClearTimers(processor);
                return processor;
            }
        }

        throw new InvalidOperationException($"more than {CoreLibrary.ProcessorsMax - 1} hosted programs run at once");
    }
}
