// A process ends in one of three ways. If it exits by itself, its restart policy applies. If a fault ends it, the fault decides when it
// starts again, and the healing does so at the latest. If the supervisor or a script stops it, it stays off.
//
// In a graceful stop, a server that is installed or runs from an image gets one minute more than its stop_grace_period, except when the
// stop is an injected fault.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Posix.Files;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Hosting.Guest.Systems;

/// <summary>Starts, stops and restarts the programs of a <see cref="HostedSystem"/>, for its supervisor, scripts and faults.</summary>
internal sealed class SystemMachines
{
    /// <summary>The monotonic clock behaves like CLOCK_MONOTONIC of Linux.</summary>
    private static readonly MachineOptions Options = new() { ClockStopsWhileSuspended = true };

    private readonly World _world;
    private readonly TimeProvider _clock;
    private readonly TaskScope? _restarts;
    private readonly Func<Machine, HostedCommand, Incarnation> _boot;
    private readonly List<Replica> _replicas = [];
    private readonly List<Machine> _all = [];
    private TaskCompletionSource _changed = new();

    /// <param name="system">A valid system whose programs are assemblies.</param>
    /// <param name="world">Receives one machine for each replica.</param>
    /// <param name="clock">A clock that no fault affects.</param>
    /// <param name="restarts">Owns the delays before restarts; null if they may outlast the scenario.</param>
    /// <param name="boot">Starts a command on a machine that is off.</param>
    public SystemMachines(
        HostedSystem system, World world, TimeProvider clock, TaskScope? restarts, Func<Machine, HostedCommand, Incarnation> boot)
    {
        (System, _world, _clock, _restarts, _boot) = (system, world, clock, restarts, boot);
        foreach (HostedService service in SystemPlan.InMachineOrder(system))
        {
            AddReplicas(service);
        }
    }

    /// <summary>The system, including the services that were added during the run.</summary>
    public HostedSystem System { get; private set; }

    /// <summary>The machines of all services. The list grows with <see cref="Add"/>.</summary>
    public IReadOnlyList<Machine> All => _all;

    /// <summary>Includes the copies.</summary>
    public IReadOnlyList<Replica> Replicas => _replicas;

    public RunPhase Phase { get; set; }

    /// <summary>The machines that the name of a service or of a single replica stands for.</summary>
    public IReadOnlyList<Machine> Of(string target) =>
        [.. All.Where(machine => machine.Name == target || ServiceOf(machine).Name == target)];

    public Replica ReplicaOf(Machine machine) => _replicas.First(replica => replica.Machine == machine);

    public HostedService ServiceOf(Machine machine) => ReplicaOf(machine).Service;

    /// <summary>
    /// Adds services during the run, and returns their machines, which are off until <see cref="Start"/>. They are named, restarted, healed
    /// and stopped like the others.
    /// </summary>
    /// <param name="services">Their programs are built. The server of a preset needs its prepared variables and volumes.</param>
    /// <exception cref="InvalidSystemException">A service is invalid, its name is taken, or there are too many machines.</exception>
    public IReadOnlyList<Machine> Add(params IReadOnlyList<HostedService> services)
    {
        SystemValidation.CheckAdded(System, services);
        System = System with { Services = [.. System.Services, .. services] };
        int first = _all.Count;
        services.ToList().ForEach(AddReplicas);
        return _all[first..];
    }

    /// <summary>
    /// Kills the running program, if any, and starts a program that later restarts also use. A held machine starts when it is released.
    /// </summary>
    /// <param name="machine">A machine of the system.</param>
    /// <param name="program">Null for the service's own program.</param>
    public void Start(Machine machine, HostedProgram? program = null)
    {
        Replica replica = ReplicaOf(machine);
        machine.Crash();
        (replica.Program, replica.ShouldRun, replica.HasCompleted) = (program ?? replica.Service.Program, true, false);
        replica.ResetRestartDelay();
        Recover(machine);
        Notify();
    }

    /// <summary>Like <see cref="Start"/>, but in a new container: only the files in volumes remain.</summary>
    public void Replace(Machine machine, HostedProgram? program)
    {
        _replicas.FindAll(replica => replica.Machine.Disk == machine.Disk).ForEach(static replica => replica.Machine.Crash());
        ReplicaOf(machine).Volumes.DiscardOtherFiles();
        Start(machine, program);
    }

    /// <summary>
    /// Kills the running program, if any, and runs a program once. The caller judges the exit code, but an unhandled exception and a leak
    /// are still violations. The machine stays off afterwards.
    /// </summary>
    /// <returns>The exit code; null if the program was killed.</returns>
    public async Task<int?> RunAsync(Machine machine, HostedProgram? program, CancellationToken cancellationToken)
    {
        Replica replica = ReplicaOf(machine);
        machine.Crash();
        replica.ShouldRun = false;
        Incarnation process = replica.Awaited = Boot(replica, program ?? replica.Service.Program);
        ProcessExit exit = await process.Exited.WaitAsync(cancellationToken);
        Notify();
        return exit.Kind is ProcessExitKind.Returned or ProcessExitKind.Failed ? replica.Exit?.Code : null;
    }

    /// <summary>Kills the running program, if any. The machine stays off until <see cref="Start"/>.</summary>
    public void Kill(Machine machine)
    {
        ReplicaOf(machine).ShouldRun = false;
        machine.Crash();
        Notify();
    }

    /// <summary>Stops the program gracefully. The machine stays off until <see cref="Start"/>.</summary>
    /// <param name="machine">A machine of the system.</param>
    /// <param name="timeout">Null for the service's own timeout.</param>
    public async Task StopAsync(Machine machine, TimeSpan? timeout = null)
    {
        Replica replica = ReplicaOf(machine);
        replica.ShouldRun = false;

        // A known server's own timeouts are no finding: PostgreSQL waits for a minute if a client went silent during its start.
        TimeSpan extra = replica.Server is null ? TimeSpan.Zero : TimeSpan.FromMinutes(1);
        await StopProcessAsync(machine, timeout ?? (replica.Service.StopTimeout + extra));
        Notify();
    }

    /// <summary>
    /// Like <see cref="Machine.StopAsync"/>. If a fault ends the process first, the caller continues only after that fault has taken its
    /// full effect, so that it cannot start a program in the middle of a power loss.
    /// </summary>
    public static async Task StopProcessAsync(Machine machine, TimeSpan limit)
    {
        Incarnation? process = machine.Process;
        await machine.StopAsync(limit);
        if (process is not null && (await process.Exited).Kind is ProcessExitKind.Crashed or ProcessExitKind.PowerLost)
        {
            await Task.Yield();
        }
    }

    /// <summary>Starts the program again after a fault, unless it runs, is held, has completed, or was stopped or never started.</summary>
    public void Recover(Machine machine)
    {
        if (ReplicaOf(machine) is { ShouldRun: true, Holds: [], Machine.IsOn: false } replica && Phase != RunPhase.Stop)
        {
            Boot(replica, replica.Program);
        }
    }

    /// <summary>Prevents starts of a machine until the returned action or <see cref="RecoverAll"/> recovers it.</summary>
    public Action HoldOff(Machine machine)
    {
        List<object> holds = ReplicaOf(machine).Holds;
        var hold = new object();
        holds.Add(hold);
        return () =>
        {
            if (holds.Remove(hold))
            {
                Recover(machine);
            }
        };
    }

    /// <summary>Releases all holds, kills all copies, and starts the programs that should be running.</summary>
    public void RecoverAll()
    {
        _replicas.FindAll(static replica => replica.IsCopy).ForEach(static copy => copy.Machine.Crash());
        foreach (Replica replica in _replicas)
        {
            replica.Holds.Clear();
            replica.ResetRestartDelay();
            Recover(replica.Machine);
        }
    }

    /// <summary>Starts the program of a machine a second time, on a new machine with the same disk. The copy is never restarted.</summary>
    public Machine StartCopy(Machine original)
    {
        string name = $"{original.Name}-copy{_replicas.Count - All.Count + 1}";
        Replica copy = AddCopy(original, _world.AddMachine(name, Options with { SharesDiskOf = original }));
        Boot(copy, ReplicaOf(original).Program);
        return copy.Machine;
    }

    /// <summary>Supervises a machine that runs a second process on the disk of another.</summary>
    public Replica AddCopy(Machine original, Machine copy) => AddReplica(ServiceOf(original), copy, ReplicaOf(original));

    /// <summary>Returns when the service on a machine is healthy or has ended. Fails the run if that takes too long.</summary>
    /// <param name="machine">A machine of the system.</param>
    /// <param name="timeout">Null for the time that its health check and the phase allow.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task WaitUntilHealthyAsync(Machine machine, TimeSpan? timeout, CancellationToken cancellationToken)
    {
        Replica replica = ReplicaOf(machine);
        await new HealthWatch(replica, _clock, () => Phase) { MayBeJob = MayBeJob(replica.Service) }
            .WaitAsync(timeout, cancellationToken);
        replica.FirstHealthyAt ??= replica.Machine.World.Now;
        Notify();
    }

    /// <summary>Waits for a condition that depends only on starts, ends and health. Returns false after the timeout.</summary>
    public async Task<bool> WaitUntilAsync(Func<bool> condition, TimeSpan? timeout = null)
    {
        TimeSpan? deadline = _world.Now + timeout;
        await using ITimer? timer = timeout is { } due ? _clock.CreateTimer(_ => Notify(), null, due, Timeout.InfiniteTimeSpan) : null;
        while (!condition() && !(_world.Now >= deadline))
        {
            await _changed.Task.WaitAsync(CancellationToken.None);
        }

        return condition();
    }

    /// <summary>Applies the restart policy to a process that is exiting.</summary>
    /// <param name="replica">Its replica.</param>
    /// <param name="exit">How it exits.</param>
    /// <param name="isTolerated">Whether it has given up because of a fault.</param>
    public void OnExit(Replica replica, HostedExit exit, bool isTolerated)
    {
        replica.Exit = exit;
        if (replica.ShouldRun && !(replica.Machine.Process ?? replica.Process!.Incarnation).StopRequest.IsCancellationRequested)
        {
            replica.HasCompleted |= exit.Code == 0 && !isTolerated;
            replica.ShouldRun = isTolerated || SystemPlan.Restarts(System, replica.Service, exit.Code);
            if (replica.ShouldRun && Phase != RunPhase.Stop)
            {
                TimeSpan delay = replica.NextRestartDelay();
                _restarts?.Run(replica.Machine.Name, token => RestartAsync(replica, exit, delay, token));
                _ = _restarts is null ? new Alarm(_world, delay, () => Restart(replica, exit)) : null;
            }
        }

        Notify();
    }

    /// <summary>Prepares the disk for a start of a program, and returns its command.</summary>
    public HostedCommand PrepareStart(Replica replica, HostedProgram program)
    {
        using var real = new RealScope();
        HostedService service = replica.Service;
        var mounts = new FolderMounts(ProgramMounts.Of(service, Path.GetFullPath(program.Path)));
        replica.Volumes.Mount(program, mounts);

        // A copy has the settings of its original.
        string name = All.First(machine => machine.Disk == replica.Machine.Disk).Name;
        HostedCommand command = program.ToCommand(name) with { StopSignal = service.StopSignal, Mounts = mounts };
        if (program.Root is not null)
        {
            command = command with { Image = replica.Volumes.FilesOf(program), WorkingFolder = "/" };
        }

        command = replica.Server?.WithRepair(command) ?? command;
        return service.WorkingFolder is { } folder ? command with { ImageFolder = service.ImageFolder, WorkingFolder = folder } : command;
    }

    // A job inherits a health check from the Dockerfile that it shares with a server.
    private bool MayBeJob(HostedService service) =>
        System.Services.Count(other => other.Health == service.Health && other.Program.Path == service.Program.Path) > 1
        && !System.Services.SelectMany(static other => other.DependsOn)
            .Any(dependency => dependency.Service == service.Name && dependency.Condition == ServiceCondition.Healthy);

    private void AddReplicas(HostedService service) => _all.AddRange(SystemPlan.MachinesOf(service).Select(name =>
        AddReplica(service, _world.AddMachine(name, Options with { StopLimit = service.StopTimeout }), original: null).Machine));

    private Replica AddReplica(HostedService service, Machine machine, Replica? original)
    {
        machine.Disk.Faults = machine.Disk.Faults with { PowerLoss = System.PowerLoss ?? default };
        _replicas.Add(new Replica(service, machine)
        {
            IsCopy = original is not null,
            Volumes = original?.Volumes ?? new MachineVolumes(service, machine.Disk),
            Server = RunningServer.Of(System, service, machine),
        });
        return _replicas[^1];
    }

    private async Task RestartAsync(Replica replica, HostedExit exit, TimeSpan delay, CancellationToken cancellationToken)
    {
        await _clock.DelayAsync(delay, cancellationToken);
        Restart(replica, exit);
    }

    private void Restart(Replica replica, HostedExit exit)
    {
        // A fault or a script may have started it in the meantime.
        if (ReferenceEquals(replica.Exit, exit))
        {
            _world.Count("restarts");
            Recover(replica.Machine);
        }
    }

    private Incarnation Boot(Replica replica, HostedProgram program) => _boot(replica.Machine, PrepareStart(replica, program));

    private void Notify()
    {
        (TaskCompletionSource changed, _changed) = (_changed, new TaskCompletionSource());
        changed.SetResult();
    }
}
