// The disk of one machine. It outlives the machine's processes: a crash keeps all written data, while power loss keeps the flushed data and
// whatever else the run's choices select. Every call takes virtual time and takes effect when it completes. Every fault is counted by kind
// and traced; it is either a choice of the run or requested by the scenario (FailNext and the like).
// docs/reference/fault-model.md describes the model and its limits.
// It follows Pillai et al., OSDI 2014 (file systems after crashes); Rebello et al., ATC 2020 (failed flushes); Alagappan et al., FAST 2018
// (recovery in consensus); and Bairavasundaram et al., FAST 2008 (damaged data).

using System.Diagnostics;
using System.IO.Hashing;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <summary>A machine's disk, for scenarios; its processes see an <see cref="IDisk"/>. Used on the run's thread only.</summary>
public sealed partial class SimulatedDisk : MachineDevice
{
    private const uint Million = 1_000_000;

    private static readonly string[] FaultNames =
    [
        "disk.read-error", "disk.write-error", "disk.failed-flush", "disk.failed-directory-flush", "disk.metadata-error", "disk.full",
        "disk.bit-rot",
        "disk.misdirected-write", "disk.stall", "disk.ignored-flush",
    ];

    private readonly Machine _machine;
    private readonly World _world;
    private readonly ChoiceSite[] _faultSites;
    private readonly ChoiceSite _latencySite;
    private readonly ChoiceSite _slowSite;
    private readonly DiskFaultRequests _requests = new(FaultNames.Length);
    private readonly CallsInFlight _inFlight = new();
    private WriteBack? _writeBack;
    private int _processes;
    private long _fullUntilTicks;
    private readonly DiskStalls _stalls = new();

    internal SimulatedDisk(Machine machine, DiskFaultOptions faults)
    {
        Invariant.Check(FaultNames.Length == Enum.GetValues<DiskFaultKind>().Length, "every kind of fault has a name");
        _machine = machine;
        _world = machine.World;
        _faultSites = Array.ConvertAll(FaultNames, _world.Site);
        _latencySite = _world.Site("disk.latency");
        _slowSite = _world.Site("disk.slow");
        Choose = (what, bound) => bound == 1 ? 0 : _world.Choose(_world.Site(what), _machine, bound);
        Faults = faults;
    }

    /// <summary>The current fault options. Validated when set.</summary>
    public DiskFaultOptions Faults
    {
        get;
        set
        {
            ArgumentNullException.ThrowIfNull(value);
            value.Validate();
            field = value;
            Image.CapacityBytes = value.CapacityBytes;
        }
    }

    /// <summary>Bytes used by files, rounded up to full pages.</summary>
    public long BytesUsed => Image.BytesUsed;

    /// <summary>True while the disk is full because of <see cref="FillFor"/> or a <see cref="DiskFaultKind.Full"/> fault.</summary>
    public bool IsFull => _world.Scheduler.NowTicks < _fullUntilTicks;

    /// <summary>
    /// Increases whenever a call that may modify the disk starts or takes effect. While it is unchanged, snapshots are identical.
    /// </summary>
    public long Changes { get; private set; }

    /// <summary>Called before each operation takes effect, while it is still in flight.</summary>
    public Action? OperationLanding { get; set; }

    internal DiskImage Image { get; private set; } = new();

    /// <summary>The open handles of all processes.</summary>
    internal HashSet<OpenHandle> Handles { get; } = [];

    /// <summary>True while a process of any machine uses the disk.</summary>
    internal bool HasProcesses => _processes > 0;

    /// <summary>Makes a choice of the run for this machine. A bound of 1 consumes no choice.</summary>
    internal DiskChooser Choose { get; }

    /// <summary>Captures the current disk state and the calls in flight. Later changes do not affect the snapshot.</summary>
    internal DiskSnapshot TakeSnapshot()
    {
        var changes = new List<InFlightChange>();
        DiskImage image = Image.Fork(out DiskCopies copies);
        foreach (DiskOperation operation in _inFlight.InOrder())
        {
            if (operation.Change(copies) is { } change)
            {
                changes.Add(change);
            }
        }

        return new DiskSnapshot(image, changes);
    }

    /// <summary>Replaces the contents of the disk with a snapshot. The machine must be off.</summary>
    internal void Load(DiskSnapshot snapshot)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        Invariant.Check(!HasProcesses && _inFlight.All.Count == 0, "a disk is exchanged while its machine is off");
        Exchange(snapshot.Image.Fork(out _));
    }

    /// <summary>Paths of all files, in ordinal order within each folder.</summary>
    public IReadOnlyList<string> Files() => Image.Files().ConvertAll(static file => file.Path);

    /// <summary>Returns the currently visible contents of a file; null if it does not exist.</summary>
    public byte[]? Peek(string path)
    {
        if (Image.Find(path) is not { } inode)
        {
            return null;
        }

        byte[] bytes = new byte[inode.Visible.Length];
        inode.Visible.Read(0, bytes);
        return bytes;
    }

    internal IDisk OpenFor(Incarnation process) => new ProcessDisk(this, process);

    internal DiskOperationWithAnswer<T> Begin<T>(Incarnation process, DiskOperationWithAnswer<T> operation, DiskLatency latency)
    {
        if (!_world.Scheduler.IsOwnerThread)
        {
            _world.ReportEscape($"the disk of {_machine.Name} was used on another thread");
        }

        Invariant.Check(process.IsAlive, "a process that has ended uses no disk");
        operation.Process = process;
        operation.Stack = operation.OnlyReads ? null : _world.Trace.StackOfCaller();
        operation.Owner = _world.Scheduler.Current;
        operation.OwnerContinuations = operation.Owner?.ContinuationCount ?? 0;
        operation.BegunAt = _world.Scheduler.NowTicks;
        CheckChangesAreAwaited(operation);
        operation.Series = process.Rules?.CallBegins();
        _inFlight.Add(operation);
        Changes += operation.OnlyReads ? 0 : 1;
        long duration = Duration(latency, operation.Path);
        process.Disturbances.NoteDelay(duration);
        process.TimeInReads += TimeSpan.FromTicks(operation.OnlyReads ? duration : 0);
        _world.Scheduler.Schedule(operation, duration);
        ulong action = ((ulong)operation.Error * 2) + (operation.OnlyReads ? 0UL : 1);
        _world.Trace.Triggers.ObserveSite(_machine, onDisk: true, action, operation.Path);
        return operation;
    }

    internal void Landed(DiskOperation operation)
    {
        Changes += operation.OnlyReads ? 0 : 1;
        if (_machine.ChangesAreAwaited && !operation.OnlyReads && operation.Owner is { } owner
            && owner.ContinuationCount != operation.OwnerContinuations)
        {
            _world.ReportChangeNotAwaited(_machine, operation.Path, $"another event resumes {owner.Path}, which began it");
        }

        _inFlight.Remove(operation);
        Image.IsFull = IsFull;
    }

    /// <summary>Returns true if the fault occurs now, by chance or on request, and then counts and traces it.</summary>
    internal bool Strikes(DiskFaultKind kind, string path, bool isForced = false)
    {
        bool isDue = _requests.Take(kind) || isForced || Chance(_faultSites[(int)kind], Faults.PartsPerMillion(kind));
        if (!isDue || _world.OmitsEffects)
        {
            return false;
        }

        Report(kind, path);
        return true;
    }

    /// <summary>Lets the changes that a file or a folder has now become durable after a delay, even without a flush.</summary>
    internal void WriteBackLater(DiskNode changed, long ageTicks = 0) =>
        (_writeBack ??= new()).Note(changed, Image, _world.Scheduler.NowTicks, ageTicks);

    /// <summary>Called before a flush loses changes. It cannot lose those that have been written back.</summary>
    internal void BeginFailedFlush()
    {
        _writeBack?.CatchUp(_world.Scheduler.NowTicks);
        Image.HasFailedFlush = true;
    }

    internal void FillIfStruck(string path)
    {
        if (Strikes(DiskFaultKind.Full, path))
        {
            _fullUntilTicks = _world.Scheduler.NowTicks + Faults.FullTime.Ticks;
            Image.IsFull = true;
        }
    }

    /// <summary>Called when a read starts with a token that is not cancelled.</summary>
    internal void CheckStopToken(string path, CancellationToken cancellationToken) =>
        _machine.CheckStopToken("read", path, cancellationToken);

    internal void Emit(TraceKind kind, long first, long second, string path, string? stack = null) =>
        _world.Trace.EmitEnd(kind, _machine, first, second, _world.Trace.IsRecording ? Shown(path) : null, stack);

    internal void EmitWrite(long offset, ReadOnlySpan<byte> bytes, string path, string? stack = null)
    {
        // The written bytes are part of the run's hash, so that a difference in content is detected where it arises.
        _world.Scheduler.Fold(XxHash3.HashToUInt64(bytes));
        Emit(TraceKind.Write, offset, bytes.Length, path, stack);
    }

    /// <inheritdoc/>
    protected internal override void ProcessStarted(Incarnation process) => _processes++;

    /// <inheritdoc/>
    protected internal override void ProcessEnded(Incarnation process, ProcessExit exit)
    {
        ArgumentNullException.ThrowIfNull(exit);
        TearingEvents += exit.Kind is ProcessExitKind.Crashed or ProcessExitKind.PowerLost || IsBusy ? 1 : 0;
        DiskChooser choose = ChooserOfLoss();
        foreach (DiskOperation operation in _inFlight.InOrder())
        {
            if (operation.Process == process)
            {
                _world.Scheduler.Cancel(operation);
                operation.Change(copies: null)?.Orphaned(Image, copies: null, choose);
            }
        }

        _inFlight.RemoveAllOf(process);
        Handles.RemoveWhere(handle => handle.Process == process);

        // Machines that share a disk lose power together. The page cache is lost when the last of their processes ends.
        if (--_processes == 0 && exit.Kind == ProcessExitKind.PowerLost)
        {
            LosePower(choose);
        }
        else
        {
            Image.EndProcess(Handles, _inFlight.All);
        }
    }

    /// <inheritdoc/>
    protected internal override void PowerLost(Machine machine) => LosePower(ChooserOfLoss());

    /// <inheritdoc/>
    protected internal override void Wiped(Machine machine) => Exchange(new DiskImage());

    internal static uint LoseAll(string what, uint bound) => what switch
    {
        "disk.loss.file" or "disk.loss.length" => 1,
        "disk.loss.names" or "disk.failed-flush.names" => bound - 1,
        _ => 0,
    };

    internal static uint LoseNothing(string what, uint bound) => 0;

    private void Exchange(DiskImage image) =>
        (Image, image.CapacityBytes, image.IsFull, image.ReordersNames) = (image, Faults.CapacityBytes, IsFull, Image.ReordersNames);

    private void CheckChangesAreAwaited(DiskOperation operation)
    {
        if (_machine.ChangesAreAwaited && _inFlight.FindUnfinishedBefore(operation) is { } earlier)
        {
            _world.ReportChangeNotAwaited(_machine, earlier.Path, $"a dependent call for {operation.Path} begins");
        }
    }

    // High values trigger the fault, so shrinking a choice towards zero removes it.
    private bool Chance(ChoiceSite site, int partsPerMillion) =>
        partsPerMillion > 0 && _world.Choose(site, _machine, Million) >= Million - (uint)partsPerMillion && !_world.OmitsFaults;

    private DiskChooser ChooserOfLoss() => PowerLossChoosers.Of(Faults.PowerLoss, Choose);

    private void LosePower(DiskChooser choose)
    {
        TearingEvents++;
        _writeBack?.CatchUp(_world.Scheduler.NowTicks);
        DiskLoss loss = Image.LosePower(choose);
        CountIf(loss.Names > 0, "disk.lost-names");
        CountIf(loss.Changes > 0, "disk.lost-writes");
        CountIf(loss.Torn > 0, "disk.torn-write");
        _world.Trace.Emit(TraceKind.DiskLoss, _machine, loss.Changes + loss.Torn, loss.Names, "power loss");
    }

    private void CountIf(bool happened, string fault)
    {
        if (happened)
        {
            _world.CountFault(fault);
        }
    }

    private void Report(DiskFaultKind kind, string path)
    {
        TearingEvents += kind is DiskFaultKind.Full or DiskFaultKind.Stall or DiskFaultKind.ReadError ? 0 : 1;
        _world.CountFault(FaultNames[(int)kind]);
        _machine.Process?.Disturbances.Note(Disturbance.OfProcess);
        string? text = _world.Trace.IsRecording ? $"{FaultNames[(int)kind]} {Shown(path)}" : null;
        _world.Trace.Emit(TraceKind.Fault, _machine, (long)kind, 0, text);
    }

    // For a hosted program, the disk is the root of the file system.
    private string Shown(string path) => _world.Options.HostsPrograms ? $"/{path}" : path;

    private long Duration(DiskLatency latency, string path)
    {
        long ticks = Draw(latency.Min, latency.OrdinarySpread);
        if (Chance(_slowSite, latency.SlowPartsPerMillion))
        {
            ticks = Draw(latency.Mean, latency.SlowSpread);
            _world.CountFault("disk.slow");
        }

        if (Strikes(DiskFaultKind.Stall, string.Empty))
        {
            long stall = 1 + _world.Choose(_world.Site("disk.stall.time"), _machine, (uint)Faults.StallTimeMax.Ticks);
            _stalls.Add(_world.Scheduler.NowTicks + stall);
        }

        return Math.Max(ticks, _stalls.UntilTicks(path) - _world.Scheduler.NowTicks);
    }

    private long Draw(TimeSpan from, uint spread) =>
        from.Ticks + (spread == 1 ? 0 : _world.Choose(_latencySite, _machine, spread));
}
