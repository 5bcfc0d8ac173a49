using SimGraph.Simulation.Kernel;

namespace SimGraph.Posix.Faults;

/// <summary>The errors and delays that faults have caused in one execution of a program.</summary>
internal sealed class ProgramCauses(RunCauses run, Machine machine, ProgramCauses? previous)
{
    private const int ErrorsMax = 8;

    // No call of a healthy disk takes this long.
    private static readonly TimeSpan SlowDiskTime = TimeSpan.FromMilliseconds(50);

    private readonly List<FaultMark> _errors = [];
    private int _diskCalls;
    private TimeSpan _diskProgressAt;

    public RunCauses Run => run;

    public Machine Machine => machine;

    public TimeSpan Now => machine.World.Now;

    /// <summary>Receives the result of each call on the calling thread. Null for a native program, whose work is not followed.</summary>
    public ICallResults? Results { get; set; }

    /// <summary>The fault that has ended the program, has told it to stop, or has made it give up.</summary>
    public FaultMark? EndedBy { get; set; }

    /// <summary>The fault that has ended the previous program of the machine, with the time of the restart.</summary>
    public FaultMark? RestartedBy { get; } = previous?.EndedBy is { } fault ? fault with { At = machine.World.Now } : null;

    public bool HasListened { get; set; }

    /// <summary>The latest error that concerns no single peer, such as that of the disk.</summary>
    public FaultMark? LocalError { get; private set; }

    /// <summary>The latest forward jump of the wall clock.</summary>
    public FaultMark? ClockJump { get; set; }

    /// <summary>The last few faults that have made a call fail or time out, oldest first.</summary>
    public IReadOnlyList<FaultMark> Errors => _errors;

    /// <summary>Pauses, stalls and waits for the disk.</summary>
    public DelayLog Delays { get; } = new();

    public List<PeerCauses> Peers { get; } = [];

    public FaultMark? ErrorWithin(TimeSpan time) => _errors is [.., var last] ? last.Since(Now - time) : null;

    public PeerCauses PeerOf(Machine other)
    {
        if (Peers.Find(known => known.Machine == other) is not { } peer)
        {
            Peers.Add(peer = new PeerCauses(other));
        }

        return peer;
    }

    public FaultMark? OnLocalError(FaultMark? fault) => fault is null ? null : LocalError = Remember(fault with { Peer = null });

    public FaultMark? OnError(FaultMark? fault, Machine peer) =>
        fault is null ? null : PeerOf(peer).OnError(Remember(fault with { Peer = peer }));

    public void OnDiskError(bool isFull)
    {
        FaultMark? cause = OnLocalError(run.FindLast(fault => fault.Machine.Disk == machine.Disk && fault.IsOf("disk.")
            && fault.Kind != "disk.stall" && isFull == (fault.Kind == "disk.full")));
        Results?.OnFailure(cause);
    }

    /// <summary>Called if a name has no address, with the machines that have this name.</summary>
    public void OnUnknownName(IEnumerable<Machine> named)
    {
        FaultMark? cause = null;
        foreach (Machine other in named)
        {
            PeerOf(other).IsCalled = true;
            cause = OnError(run.Of(other).EndedBy, other) ?? cause;
        }

        Results?.OnFailure(cause);
    }

    public void OnDatagram(Machine target)
    {
        PeerCauses peer = PeerOf(target);
        (peer.IsCalled, peer.TrafficAt) = (true, Now);
        if (run.Latest is not null && machine.World.Network.FaultOfLink(machine, target) is not null)
        {
            run.Of(target).OnLocalError(OnError(run.FindOnLink(machine, target, connection: 0), target));
        }
    }

    /// <summary>Called with 1 when a call of the disk begins, and with -1 when it ends.</summary>
    public void CountDiskCalls(int change)
    {
        RecordDiskWait();
        _diskProgressAt = _diskCalls == 0 || change < 0 ? Now : _diskProgressAt;
        _diskCalls += change;
    }

    public FaultMark? DelaySince(TimeSpan since)
    {
        RecordDiskWait();
        return Delays.Explain(since, Now);
    }

    private void RecordDiskWait()
    {
        if (_diskCalls > 0 && Now - _diskProgressAt > SlowDiskTime && run.FindLast(machine, "disk.stall") is { } stall)
        {
            Delays.Add(stall, _diskProgressAt, Now);
        }
    }

    private FaultMark Remember(FaultMark fault)
    {
        _errors.RemoveAll(known => known.Id == fault.Id);
        if (_errors.Count == ErrorsMax)
        {
            _errors.RemoveAt(0);
        }

        _errors.Add(fault with { At = Now });
        return _errors[^1];
    }
}
