// The calls arrive on the threads of the program. They must not hash its objects or run its code, because the program could see that.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Posix.Faults;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Verdicts.Causes;

/// <summary>Carries the marks of faults from the calls and timeouts of a .NET process to the exceptions that it creates.</summary>
internal sealed class WorkTrails(HostedProcess process) : ICallResults
{
    private const int OriginsMax = 2048;
    private const int WitnessesMax = 128;
    private const int TimersMax = 4;

    private readonly List<ExceptionOrigin> _origins = [];
    private readonly List<(Type Method, FaultMark Fault)> _witnesses = [];
    private FaultMark? _cancellation;

    /// <summary>The latest exceptions since the first fault of the run, oldest first.</summary>
    public IReadOnlyList<ExceptionOrigin> Origins => _origins;

    /// <summary>The trail of the calling thread. The simulator's own calls have none.</summary>
    public Trail Current
    {
        get => Self?.Trail ?? Trail.Empty;
        private set => Self?.Trail = value;
    }

    private HostedThread? Self => Caller.Process == process ? ThreadControl.Self : null;

    private ProgramCauses Causes => process.Causes;

    private TimeSpan Now => Causes.Now;

    public void OnFailure(FaultMark? cause) => Current = new Trail { HasFailed = true, Fault = cause };

    public void OnReceived(Machine? server) => Current = server is null ? Trail.Empty : new Trail { Answer = (server, Now) };

    public void OnRequest(ConnectionCauses connection)
    {
        foreach (TimerStart timer in Current.Timers)
        {
            timer.HasOtherCalls |= timer.Call is { } earlier && earlier.Peer != connection.Peer;
            timer.Call = connection;
        }
    }

    public void OnDiskResult(bool hasFailed)
    {
        if (hasFailed)
        {
            OnFailure(Causes.LocalError);
        }
        else if (Current is { Handled: not null, Fault: { } fault } && fault.IsOf("disk."))
        {
            // The calls before the exception clean up after the error. A call after it is a new attempt.
            Current = Trail.Empty;
        }
    }

    public void OnTimerSet(object timer, int milliseconds)
    {
        Trail trail = Current;
        var start = new TimerStart
        {
            At = Now,
            Trail = trail.Timers is [] ? trail : trail with { Timers = [] },
            Stack = CoreLibrary.StartOf(timer) is { } earlier ? earlier.Stack : process.TimerStacks?.Capture(timer, milliseconds),
        };
        CoreLibrary.SetStart(timer, start);
        Current = trail with { Timers = [.. trail.Timers.AsSpan(trail.Timers.Length == TimersMax ? 1 : 0), start] };
    }

    public void OnTimerFired(object timer)
    {
        Current = Trail.Empty;
        if (CoreLibrary.StartOf(timer) is not { } start)
        {
            return;
        }

        object? state = CoreLibrary.StateOfTimer(timer);
        if (Causes.Run.Latest is null || IsSleep(state))
        {
            Current = start.Trail;
        }
        else if (ExplainTimeout(start) is var cause && (cause is not null || state is Task or CancellationTokenSource))
        {
            OnFailure(cause);
            _cancellation = state is CancellationTokenSource ? cause ?? _cancellation : _cancellation;
        }

        (start.At, start.Trail, start.Call) = (Now, Trail.Empty, null);
    }

    public void OnWaitExpired(TimeSpan since) => OnFailure(ExplainTimeout(new TimerStart { At = since, Trail = Current }));

    public void OnResume(Task method)
    {
        if (Current.Fault is not { Peer: not null } fault)
        {
            return;
        }

        foreach (Type type in AsyncFrame.IsRuntimeTask(method.GetType()) ? TypesIn(method) : [method.GetType().GenericTypeArguments[^1]])
        {
            _witnesses.RemoveAll(known => known.Method == type || Now - known.Fault.At > FaultMark.Lifetime);
            if (_witnesses.Count == WitnessesMax)
            {
                _witnesses.RemoveAt(0);
            }

            _witnesses.Add((type, fault));
        }

        static List<Type> TypesIn(Task task) => Caller.Unsimulated(() => AsyncFrame.In(task).ConvertAll(static frame => frame.Type));
    }

    /// <summary>Called before the constructor of the exception has run.</summary>
    public void OnCreated(Exception exception)
    {
        // The simulated kernel also creates exceptions on the threads of programs.
        if (Causes.Run.Latest is null || exception is NetworkException or DiskException)
        {
            return;
        }

        if (_origins.Count == OriginsMax)
        {
            _origins.RemoveRange(0, OriginsMax / 2);
        }

        TimeSpan lately = Now - FaultMark.ReactionTime;
        _origins.Add(new ExceptionOrigin(exception, Now, Current)
        {
            Delay = Causes.EndedBy ?? _cancellation?.Since(lately) ?? FaultTrail.OfWait(Causes, lately) ?? Causes.ClockJump?.Since(lately),
            Error = Causes.EndedBy ?? Causes.ErrorWithin(FaultMark.ReactionTime),
            Answer = Current.Answer is { } answer ? FaultTrail.OfAnswer(Causes, answer.Server, countsDelays: true) : null,
            Clients = ListClients(lately),
            Witnesses = _witnesses.ConvertAll(known => (known.Method, known.Fault, Causes.PeerOf(known.Fault.Peer!).Outage is not null)),
        });
        Current = Current with { Handled = exception };
    }

    public void OnRethrow(Exception exception)
    {
        if (Causes.Run.Latest is not null && Current.Handled != exception)
        {
            Current = Current with { Handled = exception };
        }
    }

    // The end of a delay is a timeout only if it competes with other work.
    private static bool IsSleep(object? state) => state is Task delay
        ? delay.GetType().Name is "DelayPromise" or "DelayPromiseWithCancellation" && !AsyncStack.IsInWhenAny(delay)
        : state?.GetType().DeclaringType == typeof(PeriodicTimer);

    private FaultMark? ExplainTimeout(TimerStart start)
    {
        // Work that has spent its time on one call does not depend on what else the process waits for.
        FaultMark? cause = start is { HasOtherCalls: false, Call: { WaitingSince: { } since } call }
            && !DelayLog.Matters((since - start.At).Duration(), Now - start.At)
            ? FaultTrail.OfCall(Causes, call.Peer, start.At)
            : FaultTrail.OfWait(Causes, start.At) ?? Causes.Peers.Find(IsReconnecting)?.Outage;
        return cause is null ? null : cause with { At = Now };
    }

    // A client library may queue commands without any system call until it has a connection again.
    private static bool IsReconnecting(PeerCauses peer) => peer is { Clients.Count: > 0, Connections.Count: 0, Outage: not null };

    private List<(Type, FaultMark?)> ListClients(TimeSpan lately)
    {
        List<(Type, FaultMark?)> clients = [];
        foreach (PeerCauses peer in Causes.Peers.FindAll(static peer => peer.Clients.Count > 0))
        {
            // A complete response has the content that the server intended, so a delay does not explain an exception about it.
            FaultMark? fault = Current.Answer is { } answer && answer.Server == peer.Machine
                ? peer.Outage?.Since(answer.At) ?? FaultTrail.OfAnswer(Causes, peer.Machine, countsDelays: false)
                : peer.Outage ?? FaultTrail.OfCall(Causes, peer, lately);
            peer.Clients.ForEach(client => clients.Add((client, fault)));
        }

        return clients;
    }
}
