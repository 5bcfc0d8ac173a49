// A machine has a name, a clock with its own offset and drift, a disk, and a lifecycle: boot, pause, suspend, resume, graceful stop, crash,
// power loss, wipe, restart. The members are for scenarios; nothing here is visible to the system under test.

using SimGraph.Runtime;
using SimGraph.Runtime.Probes;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>A simulated machine. Used on the run's thread only.</summary>
public sealed partial class Machine
{
    private readonly Dictionary<string, ulong> _taskInstances = new(StringComparer.Ordinal);
    private readonly List<ReadyItem> _held = [];
    private ulong[] _ordinals = new ulong[16];
    private long _pausedTicks;
    private long _pausedSince;

    internal Machine(World world, int index, string name, MachineOptions options)
    {
        World = world;
        Index = index;
        Name = name;
        Options = options;
        CallsAreAwaited = options.CallsAreAwaited;
        Clock = new MachineClock(world, options);
        Random = new SimulatedRandomSource(this);
        Probes = new SimulatedProbes(this);
        Disk = options.SharesDiskOf?.Disk ?? new SimulatedDisk(this, options.Disk) { Image = { ReordersNames = options.ReordersNames } };
    }

    /// <summary>The world that contains the machine.</summary>
    public World World { get; }

    /// <summary>Position in the world; 0 is the harness itself.</summary>
    public int Index { get; }

    /// <summary>Name, which is also its host name on the network.</summary>
    public string Name { get; }

    /// <summary>The machine's wall and monotonic clocks.</summary>
    public MachineClock Clock { get; }

    /// <summary>The machine's disk, which outlives its processes.</summary>
    public SimulatedDisk Disk { get; }

    /// <summary>The running process; null when the machine is off.</summary>
    public Incarnation? Process { get; private set; }

    /// <summary>True while a process runs (also when paused).</summary>
    public bool IsOn => Process is not null;

    /// <summary>True between <see cref="Pause"/> or <see cref="Suspend"/> and <see cref="Resume"/>.</summary>
    public bool IsPaused { get; private set; }

    /// <summary>True between <see cref="Suspend"/> and <see cref="Resume"/>.</summary>
    public bool IsSuspended { get; private set; }

    /// <summary>Total paused time since the run began, in 100 ns ticks of virtual time.</summary>
    internal long PausedTicks => _pausedTicks + (IsPaused ? World.Scheduler.NowTicks - _pausedSince : 0);

    /// <summary>
    /// Called when the program ends with an exception. Return true if the scenario expects it; otherwise it is a violation. By default no
    /// exception is expected.
    /// </summary>
    public Func<Exception, bool> ExpectsFailure { get; set; } = static _ => false;

    /// <summary>
    /// Called when a task of a scope ended with an exception. True means that the scenario expected it; otherwise it is a violation.
    /// </summary>
    public Func<Exception, bool> ExpectsTaskFailure { get; set; } = static _ => false;

    internal MachineOptions Options { get; }

    /// <summary>The program of its last boot.</summary>
    internal Func<IPlatform, CancellationToken, Task>? Program { get; private set; }

    internal int Boots { get; private set; }

    internal Supervision Supervision { get; set; }

    internal bool ChangesAreAwaited => Options.ChangesAreAwaited;

    internal bool CallsAreAwaited { get; }

    internal bool AllowsCancelledLoops => Options.AllowsCancelledLoops;

    /// <summary>
    /// Whether nothing may be left at the very moment at which its program returns. The program may promise that. Without tracking, the
    /// <see cref="StopPolicy"/> could not see cancelled work. And the end of the scenario is the end of the run, which has no further step.
    /// </summary>
    internal bool IsStrict => CallsAreAwaited || World.Tasks is null || this == World.Harness;

    /// <summary>Unless one is set, the rules of the process observe a program that reports its obligations.</summary>
    internal IStopObserver? StopObserver
    {
        get => field ?? (Options.ReportsObligations ? Process?.Rules : null);
        set;
    }

    internal SimulatedRandomSource Random { get; }

    internal SimulatedProbes Probes { get; }

    /// <summary>
    /// Starts a process that runs a program. The program receives the platform and a token that signals it to stop and return.
    /// </summary>
    /// <exception cref="InvalidOperationException">The machine is on.</exception>
    public Incarnation Boot(Func<IPlatform, CancellationToken, Task> program)
    {
        ArgumentNullException.ThrowIfNull(program);
        if (Process is { Exited.IsCompleted: false })
        {
            throw new InvalidOperationException($"machine {Name} is on already");
        }

        (Program, Boots) = (program, Boots + 1);
        Process?.Renew();
        Incarnation process = Process ?? StartProcess();
        var platform = new SimulatedPlatform(process);
        SimulatedTask main = process.CreateTask("main", process.StopRequest.Token);
        LedgerEntry entry = process.Ledger.Add(LedgerKind.Task, "main");
        main.Post(static state => ((MainTask)state!).Start(), new MainTask(this, main, entry, platform, program));
        return process;
    }

    /// <summary>Boots again with the program of the last boot.</summary>
    public Incarnation Restart() => Boot(Program ?? throw new InvalidOperationException($"machine {Name} has never been booted"));

    /// <summary>
    /// Requests a stop and waits until the program has returned; the ledger must then be empty. Completes immediately if the machine is
    /// off. A program that does not return within the limit causes a leak violation.
    /// </summary>
    public async Task StopAsync(TimeSpan limit)
    {
        if (Process is not { } process)
        {
            return;
        }

        World.Trace.Emit(TraceKind.StopRequested, this);
        if (!IsStrict)
        {
            process.StopPolicy.BeginStop();
        }

        using var watch = new StopWatchdog(World, process, limit + process.EndStarvationForStop());
        process.CreateTask("signal", CancellationToken.None)
            .Post(static state => ((CancellationTokenSource)state!).Cancel(), process.StopRequest);
        await process.Exited;
    }

    /// <summary>
    /// Kills the process, like kill -9. Files keep their written data, and the kernel resets the connections. Does nothing if the machine
    /// is off.
    /// </summary>
    public void Crash() => EndProcess(new ProcessExit(ProcessExitKind.Crashed), TraceKind.Crash);

    /// <summary>
    /// Cuts the power, whether or not a process is running. The disk model decides which unflushed data survives; peers get no
    /// notification.
    /// </summary>
    public void PowerLoss()
    {
        foreach (Machine other in World.Machines)
        {
            if (other != this && other.Disk == Disk)
            {
                other.EndProcess(new ProcessExit(ProcessExitKind.PowerLost), TraceKind.PowerLoss);
            }
        }

        if (IsOn)
        {
            EndProcess(new ProcessExit(ProcessExitKind.PowerLost), TraceKind.PowerLoss);
            return;
        }

        World.Trace.Emit(TraceKind.PowerLoss, this);
        foreach (MachineDevice device in World.DevicesOf(this))
        {
            device.PowerLost(this);
        }
    }

    /// <summary>Freezes the process while time continues, as SIGSTOP does.</summary>
    public void Pause()
    {
        if (!IsOn || IsPaused)
        {
            return;
        }

        BeginPause();
        World.Trace.Emit(TraceKind.Pause, this);
        NotifyPause();
    }

    /// <summary>
    /// Suspends the entire machine, like closing a laptop or saving a virtual machine. Unlike in a pause, its timers freeze and fire late
    /// by the length of the suspension. Its monotonic clock also freezes if <see cref="MachineOptions.ClockStopsWhileSuspended"/> is set.
    /// Connections stay open, and incoming data waits in their buffers.
    /// </summary>
    public void Suspend()
    {
        if (Process is not { } process || IsPaused)
        {
            return;
        }

        BeginPause();
        IsSuspended = true;
        process.SuspendTimers();
        if (Options.ClockStopsWhileSuspended)
        {
            Clock.Freeze();
        }

        World.CountFault("machine.suspension");
        World.Trace.Emit(TraceKind.Pause, this, 1);
        NotifyPause();
    }

    /// <summary>Ends a pause or a suspension.</summary>
    public void Resume()
    {
        if (!IsPaused)
        {
            return;
        }

        if (IsSuspended)
        {
            Process?.ResumeTimers();
        }

        EndPause();
        World.Trace.Emit(TraceKind.Resume, this);
        foreach (ReadyItem item in _held)
        {
            World.Scheduler.Requeue(in item);
        }

        _held.Clear();
        Process?.Clock.FireHeldTimers();
        NotifyPause();
    }

    /// <summary>Gives the machine, which must be off, a new and empty disk.</summary>
    public void Wipe()
    {
        if (Disk.HasProcesses)
        {
            throw new InvalidOperationException($"machine {Name}, or one that shares its disk, is on: it cannot be wiped");
        }

        World.Trace.Emit(TraceKind.Wipe, this);
        foreach (MachineDevice device in World.DevicesOf(this))
        {
            device.Wiped(this);
        }
    }

    internal void Hold(in ReadyItem item) => _held.Add(item);

    internal ulong NextOrdinal(ChoiceSite site)
    {
        if (site.Index >= _ordinals.Length)
        {
            Array.Resize(ref _ordinals, Math.Max(site.Index + 1, _ordinals.Length * 2));
        }

        return _ordinals[site.Index]++;
    }

    /// <summary>Reports a violation by this machine, and ends the run.</summary>
    internal void Fail(ViolationClass violationClass, string name, string message) =>
        World.Fail(new Violation(violationClass, name, message) { Machine = Name });

    /// <summary>Checks that a stop would cancel a disk or network call that is starting. The token is not cancelled yet.</summary>
    /// <param name="call">The operation, for the message.</param>
    /// <param name="target">The target of the operation, for the message.</param>
    /// <param name="cancellationToken">The token passed to the call.</param>
    internal void CheckStopToken<TTarget>(string call, TTarget target, CancellationToken cancellationToken)
    {
        if (Options.RequiresStopTokens && World.Scheduler.Current is { } task
            && (!cancellationToken.CanBeCanceled || task.Stopping.IsCancellationRequested))
        {
            World.ReportMissingStopToken(task, $"{call} {target}");
        }
    }

    private void BeginPause()
    {
        IsPaused = true;
        _pausedSince = World.Scheduler.NowTicks;
    }

    private void EndPause()
    {
        _pausedTicks = PausedTicks;
        IsPaused = false;
        Process?.Disturbances.Note(Disturbance.OfProcess);
        if (IsSuspended && Options.ClockStopsWhileSuspended)
        {
            Clock.Unfreeze();
        }

        IsSuspended = false;
    }

    private void NotifyPause()
    {
        foreach (MachineDevice device in World.DevicesOf(this))
        {
            device.PauseChanged(this, IsPaused);
        }
    }
}
