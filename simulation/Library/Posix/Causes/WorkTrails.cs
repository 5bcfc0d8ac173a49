// The calls arrive on the threads of the program. They must not hash its objects or run its code, because the program could see that.

using System.Diagnostics;
using SimGraph.Posix.Faults;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Network;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Tasks;

namespace SimGraph.Posix.Causes;

/// <summary>Carries the marks of faults from the calls and timeouts of a .NET process to the exceptions that it creates.</summary>
/// <remarks>Each engine passes <see cref="Current"/> to the work that the calling work queues or wakes.</remarks>
internal abstract class WorkTrails(ProgramCauses causes) : ICallResults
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
    public abstract Trail Current { get; set; }

    private TimeSpan Now => causes.Now;

    public void OnFailure(FaultMark? cause) => Current = new Trail { HasFailed = true, Fault = cause };

    public void OnReceived(Machine? server) => Current = server is null ? Trail.Empty : new Trail { Answer = (server, Now) };

    public virtual void OnRequest(ConnectionCauses connection)
    {
        foreach (TimerStart timer in Current.Timers)
        {
            timer.HasOtherCalls |= timer.Call is { } earlier && earlier.Peer != connection.Peer;
            timer.Call = connection;
        }
    }

    public virtual void OnLoopback(bool hasSent)
    {
    }

    public void OnDiskResult(bool hasFailed)
    {
        if (hasFailed)
        {
            OnFailure(causes.LocalError);
        }
        else if (Current is { Handled: not null, Fault: { } fault } && fault.IsOf("disk."))
        {
            // The calls before the exception clean up after the error. A call after it is a new attempt.
            Current = Trail.Empty;
        }
    }

    /// <summary>Returns what the engine must keep with the timer until it fires.</summary>
    /// <param name="stack">See <see cref="TimerStart.Stack"/>.</param>
    public TimerStart OnTimerSet(StackTrace? stack = null)
    {
        Trail trail = Current;
        var start = new TimerStart { At = Now, Trail = trail.Timers is [] ? trail : trail with { Timers = [] }, Stack = stack };
        Current = trail with { Timers = [.. trail.Timers.AsSpan(trail.Timers.Length == TimersMax ? 1 : 0), start] };
        return start;
    }

    /// <param name="start">Null if the timer was set outside the process.</param>
    /// <param name="state">The argument of its callback.</param>
    public void OnTimerFired(TimerStart? start, object? state)
    {
        Current = Trail.Empty;
        if (start is null)
        {
            return;
        }

        if (causes.Run.Latest is null || Delays.IsSleep(state))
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

        List<Type> types = !RuntimeAsyncFrame.IsTask(method.GetType()) ? [method.GetType().GenericTypeArguments[^1]]
            : Unsimulated(() => RuntimeAsyncFrame.In(method).ConvertAll(static frame => frame.Method.DeclaringType!));
        foreach (Type type in types)
        {
            _witnesses.RemoveAll(known => known.Method == type || Now - known.Fault.At > FaultMark.Lifetime);
            if (_witnesses.Count == WitnessesMax)
            {
                _witnesses.RemoveAt(0);
            }

            _witnesses.Add((type, fault));
        }
    }

    /// <summary>Called before the constructor of the exception has run.</summary>
    public void OnCreated(Exception exception)
    {
        // The simulated kernel also creates exceptions on the threads of programs.
        if (causes.Run.Latest is null || exception is NetworkException or DiskException)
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
            Delay = causes.EndedBy ?? _cancellation?.Since(lately) ?? FaultTrail.OfWait(causes, lately) ?? causes.ClockJump?.Since(lately),
            Error = causes.EndedBy ?? causes.ErrorWithin(FaultMark.ReactionTime),
            Answer = Current.Answer is { } answer ? FaultTrail.OfAnswer(causes, answer.Server, countsDelays: true) : null,
            Clients = ListClients(lately),
            Witnesses = _witnesses.ConvertAll(known => (known.Method, known.Fault, causes.PeerOf(known.Fault.Peer!).Outage is not null)),
        });
        Current = Current with { Handled = exception };
    }

    public void OnRethrow(Exception exception)
    {
        if (causes.Run.Latest is not null && Current.Handled != exception)
        {
            Current = Current with { Handled = exception };
        }
    }

    /// <summary>Calls .NET without the program noticing.</summary>
    protected abstract T Unsimulated<T>(Func<T> call);

    private FaultMark? ExplainTimeout(TimerStart start)
    {
        // Work that has spent its time on one call does not depend on what else the process waits for.
        FaultMark? cause = start is { HasOtherCalls: false, Call: { WaitingSince: { } since } call }
            && !DelayLog.Matters((since - start.At).Duration(), Now - start.At)
            ? FaultTrail.OfCall(causes, call.Peer, start.At)
            : FaultTrail.OfWait(causes, start.At) ?? causes.Peers.Find(IsReconnecting)?.Outage;
        return cause is null ? null : cause with { At = Now };
    }

    // A client library may queue commands without any system call until it has a connection again.
    private static bool IsReconnecting(PeerCauses peer) => peer is { Clients.Count: > 0, Connections.Count: 0, Outage: not null };

    private List<(Type, FaultMark?)> ListClients(TimeSpan lately)
    {
        List<(Type, FaultMark?)> clients = [];
        foreach (PeerCauses peer in causes.Peers.FindAll(static peer => peer.Clients.Count > 0))
        {
            // A complete response has the content that the server intended, so a delay does not explain an exception about it.
            FaultMark? fault = Current.Answer is { } answer && answer.Server == peer.Machine
                ? peer.Outage?.Since(answer.At) ?? FaultTrail.OfAnswer(causes, peer.Machine, countsDelays: false)
                : peer.Outage ?? FaultTrail.OfCall(causes, peer, lately);
            peer.Clients.ForEach(client => clients.Add((client, fault)));
        }

        return clients;
    }
}
