using System.Globalization;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Guest.Systems.Faults;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix;
using SimGraph.Posix.Faults;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Network;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Takes a <see cref="HostedSystem"/> through the phases of one run.</summary>
internal sealed class SystemSupervisor : IAsyncDisposable
{
    public const string CheckTimeout = "hosted.check-timeout";
    public const string Incomplete = "hosted.incomplete";

    private readonly HostedPlan _plan;
    private readonly HostedSystem _system;
    private readonly World _world;
    private readonly IProgramOutput _output;
    private readonly SystemFaultPlayer _faults;
    private readonly TaskScope _restarts;
    private readonly TimeProvider _clock;
    private readonly ExitRules _exits;
    private TimeSpan _phaseBegan;

    public SystemSupervisor(
        HostedPlan plan, World world, IPlatform harness, RunVerdicts verdicts, SystemCallFaults calls, IProgramOutput output,
        Func<Machine, HostedCommand, Incarnation> boot)
    {
        (_plan, _system, _world, _clock, _output) = (plan, plan.System, world, harness.Clock, output);
        _restarts = new TaskScope(harness.Tasks, "restart");
        Machines = new SystemMachines(_system with { PowerLoss = _system.PowerLoss ?? plan.PowerLoss }, world, _clock, _restarts, boot);
        _exits = new ExitRules(Machines, verdicts);
        _faults = new SystemFaultPlayer(plan, world, _clock, Machines, calls) { IsSuspended = verdicts.IsWorkloadStalled };
        Names = new ServiceNames(Machines);
    }

    public ServiceNames Names { get; }

    public SystemMachines Machines { get; }

    public IReadOnlyList<int> BegunFaults => _faults.Begun;

    public CallInjector Calls => _faults.Calls;

    public IReadOnlyList<ListedCall> ListedCalls => _faults.ListedCalls;

    private bool ShowsPhases => !_system.Rules.EndsWithWorkload;

    public async Task RunAsync()
    {
        _world.Network.FaultOptions = NetworkFaultOptions.None;
        await _faults.SkewClocksAsync();
        await PlayAloneAsync(RunPhase.Setup, ScriptPhase.Setup, CancellationToken.None);
        Enter(RunPhase.Start);
        await StartServicesAsync();
        await RunWorkloadAsync();
        if (_system is { Check: { } check, Rules.EndsWithWorkload: false })
        {
            Enter(RunPhase.Check);
            await RunCheckAsync(_system.Services.First(service => service.Name == check));
        }

        Enter(RunPhase.Stop);
        if (_plan.ChecksLeaks)
        {
            foreach (HostedService service in SystemPlan.InStartOrder(Machines.System).Reverse())
            {
                await Task.WhenAll(Machines.Of(service.Name).Select(machine => Machines.StopAsync(machine)));
            }
        }
    }

    /// <summary>Returns where a new process of a machine prints. The forbidden output does not apply to the servers of presets.</summary>
    public IProgramOutput OutputOf(Machine machine) =>
        Machines.ReplicaOf(machine).Server?.Watch(_output) ?? new OutputCheck(_world, _system.ForbiddenOutput, _output);

    public void OnStart(MachineProgram process)
    {
        Machines.ReplicaOf(process.Machine).OnStart(process);
        _faults.OnStart(process);
    }

    /// <summary>Returns whether the way in which a process has ended is accepted, so that only its leaks remain to be judged.</summary>
    public bool OnExit(MachineProgram process, HostedExit exit)
    {
        Replica replica = Machines.ReplicaOf(process.Machine);
        bool isAwaited = replica.Awaited == process.Machine.Process;
        bool isTolerated = !isAwaited && _exits.Tolerates(replica, process, exit);
        Machines.OnExit(replica, exit, isTolerated);
        return isTolerated || (isAwaited ? exit.Failure is null : _exits.JudgeServer(replica, process, exit));
    }

    /// <summary>Adds the phase to the message of a violation.</summary>
    public RunResult Explain(RunResult result) => !ShowsPhases || result.Violation is not { } violation ? result : result with
    {
        Violation = violation.With(
            SectionKind.Context, $"The run was in its {NameOf(Machines.Phase)} phase, since {FaultLog.Seconds(_phaseBegan)}."),
    };

    public ValueTask DisposeAsync()
    {
        _faults.Dispose();
        return _restarts.DisposeAsync();
    }

    private static string NameOf(RunPhase phase) => phase.ToString().ToLowerInvariant();

    private void Enter(RunPhase phase)
    {
        // A violation halts the run only after the current step.
        if (_world.Violation is null)
        {
            (Machines.Phase, _phaseBegan) = (phase, _world.Now);
            if (ShowsPhases && _world.Trace.IsRecording)
            {
                _world.Trace.Note(null, "phase", NameOf(phase));
            }
        }
    }

    private async Task PlayAloneAsync(RunPhase phase, ScriptPhase scripts, CancellationToken abandon)
    {
        if (_system.Scripts.Any(script => script.Phase == scripts))
        {
            Enter(phase);
            await _faults.PlayScriptsAsync(scripts, abandon);
        }
    }

    private async Task StartServicesAsync()
    {
        IEnumerable<HostedService> services = _system.Services.Where(one => !one.StartsOnDemand && !SystemPlan.IsTest(_system, one));
        if (_system.Rules.StartInterval is not { } interval)
        {
            await Task.WhenAll(services.Select(StartServiceAsync));
            return;
        }

        _world.Network.FaultOptions = _plan.Network;
        foreach (HostedService service in services)
        {
            StartReplicas(service.Name);
            await _clock.DelayAsync(interval, CancellationToken.None);
        }
    }

    private async Task StartServiceAsync(HostedService service)
    {
        await Machines.WaitUntilAsync(() => service.DependsOn.All(IsMet));
        StartReplicas(service.Name);
        await Task.WhenAll(Machines.Of(service.Name).Select(async machine =>
        {
            Replica replica = Machines.ReplicaOf(machine);
            if (!_system.Services.Any(other => other.Name != _system.Check && SystemPlan.AwaitsCompletion(other, service)))
            {
                await Machines.WaitUntilHealthyAsync(machine, timeout: null, CancellationToken.None);
            }
            else if (!await Machines.WaitUntilAsync(() => replica.HasCompleted, HangWatch.HangTime))
            {
                machine.Fail(
                    ViolationClass.Liveness, Incomplete,
                    $"other services wait for {machine.Name} to end with exit code 0, "
                        + $"but it has not within {HangWatch.HangTime.TotalMinutes:0} virtual minutes");
            }
        }));
    }

    private async Task RunWorkloadAsync()
    {
        IReadOnlyList<Machine> workload = Machines.Of(_system.Workload);
        using var abandon = new CancellationTokenSource();
        StartReplicas(_system.Workload);
        Task exited = _system.Rules.EndsWithWorkload ? workload[0].Process!.Exited
            : Machines.WaitUntilAsync(() => HasEnded(_system.Workload));
        Task ended = AbandonAtEndAsync();
        await PlayAloneAsync(RunPhase.Incident, ScriptPhase.Incident, abandon.Token);
        Enter(RunPhase.Workload);
        FaultWindow.Write(_world.Trace, isOpen: true);
        _world.Network.FaultOptions = _plan.Network;
        Task faults = Task.WhenAll(_faults.PlayScriptsAsync(ScriptPhase.Faults, abandon.Token), _faults.PlayDrawnFaultsAsync());
        await (_system.FaultTime is { } time ? Machines.WaitUntilAsync(() => HasEnded(_system.Workload), time) : ended);

        // In the stop phase, no machine recovers, and none has to be healthy.
        Enter(_system.Rules.EndsWithWorkload && exited.IsCompleted ? RunPhase.Stop : RunPhase.Healing);
        abandon.Cancel();
        FaultWindow.Write(_world.Trace, isOpen: false);
        _faults.Heal();
        _world.HealAll();
        Machines.RecoverAll();

        // Upgrades and the jobs of scripts may need a healthy system to finish.
        await faults;
        _faults.ReportSkippedSteps(_output);
        if (Machines.Phase == RunPhase.Stop)
        {
            await ended;
            return;
        }

        await Task.WhenAll(Machines.All.Except(workload)
            .Select(machine => Machines.WaitUntilHealthyAsync(machine, timeout: null, CancellationToken.None)));
        await Task.WhenAll(workload.Select(machine => Machines.StopAsync(machine)));
        await ended;

        async Task AbandonAtEndAsync()
        {
            // A fault that ends the workload takes its full effect first.
            await exited;
            await Task.Yield();
            abandon.Cancel();
        }
    }

    private async Task RunCheckAsync(HostedService check)
    {
        Machine machine = Machines.Of(check.Name)[0];
        string limit = string.Create(CultureInfo.InvariantCulture, $"{_system.CheckTimeout.TotalSeconds:0.###} virtual seconds");
        ServiceDependency[] dependencies = [.. check.DependsOn.Where(dependency => dependency.Service != _system.Workload)];
        if (!await Machines.WaitUntilAsync(() => dependencies.All(IsMet), _system.CheckTimeout))
        {
            string missing = dependencies.First(dependency => !IsMet(dependency)).Service;
            machine.Fail(ViolationClass.Liveness, Incomplete, $"the check {check.Name} has been waiting for {missing} for {limit}");
            return;
        }

        StartReplicas(check.Name);
        if (!await Machines.WaitUntilAsync(() => HasEnded(check.Name), _system.CheckTimeout))
        {
            machine.Fail(ViolationClass.Liveness, CheckTimeout, $"the check {check.Name} has not ended within {limit}");
        }
    }

    // A setup script may have started a replica already.
    private void StartReplicas(string service)
    {
        foreach (Machine machine in Machines.Of(service).Where(static machine => !machine.IsOn))
        {
            Machines.Start(machine);
        }
    }

    private bool HasEnded(string service) => Machines.Of(service).All(machine => Machines.ReplicaOf(machine).HasEnded);

    private bool IsMet(ServiceDependency dependency) => Machines.Of(dependency.Service).Select(Machines.ReplicaOf).All(replica =>
        replica.HasCompleted || dependency.Condition switch
        {
            ServiceCondition.Started => replica.ShouldRun || replica.HasBeenHealthy,
            ServiceCondition.Healthy => replica.HasBeenHealthy,
            _ => false,
        });
}
