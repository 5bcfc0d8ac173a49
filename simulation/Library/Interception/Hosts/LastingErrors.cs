// A fault explains an error only for a while. When all faults have ended, a system may still wait for a back-off or a circuit breaker,
// but then its errors must cease.
//
// A sound program may fail at some place all the time, for example where it calls a machine that the scenario does not have. So a series
// of errors counts only if a fault has begun it, or if the same route has worked before.

using System.Net.Sockets;
using SimGraph.Posix.Faults;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Interception.Hosts;

/// <summary>Finds the errors of a run that go on although no fault is left.</summary>
internal sealed class LastingErrors
{
    private const int PlacesMax = 1000;

    // Errors have ceased if there has been none for this long.
    private static readonly TimeSpan QuietTime = TimeSpan.FromSeconds(3);

    private readonly OrderedDictionary<(string Machine, string Place), Series> _series = [];
    private readonly List<Incarnation> _quitters = [];

    /// <summary>Notes an exception that is no violation.</summary>
    /// <param name="process">The process that has it.</param>
    /// <param name="place">The method that has caught it.</param>
    /// <param name="exception">The exception.</param>
    /// <param name="cause">The fault that explains it, or null.</param>
    public void NoteException(SimulatedProcess process, string place, Exception exception, FaultMark? cause)
    {
        if (Find(process.Incarnation, place, creates: cause is not null) is not { } series)
        {
            return;
        }

        // A call that the network itself refuses has a lasting reason, such as a wrong name. If the machine of the fault answers again,
        // the work fails for another reason, such as a malformed record.
        (series.Counts, series.Peer) = (true, cause is null ? series.Peer : cause.Peer);
        if (cause is not null || !(exception.GetBaseException() is SocketException
            || (series.Peer is { } peer && process.Trails.Causes.PeerOf(peer).HasRecovered)))
        {
            // An old exception is a stored failure, as in a cached task. It comes back only when the same thing is asked again.
            series.Exception = exception;
            series.Continue(process.Incarnation, process.Trails.Origins.LastOrDefault(origin => origin.Exception == exception)?.At);
        }
    }

    /// <summary>Notes the outcome of a request. One that its client has abandoned, which has no status, only continues errors.</summary>
    public void NoteRequest(Incarnation process, string route, int? status)
    {
        if (Find(process, route, creates: true) is not { } series)
        {
            return;
        }

        if (status < 500)
        {
            (series.Counts, series.Process) = (true, null);
        }
        else if (status is not null || series.Process == process)
        {
            series.Continue(process, series.RequestedAt);
        }

        series.RequestedAt = process.World.Now;
    }

    /// <summary>Notes that a server has stopped itself because of a fault.</summary>
    public void NoteQuit(Incarnation process) => _quitters.Add(process);

    /// <summary>Returns when the errors have ceased, or if the scenario has a further fault.</summary>
    public async Task WaitAsync(InterceptedRun run)
    {
        (World world, FaultMark? last) = (run.World, run.Causes.Latest);
        bool IsHealed() => world.Machines.All(machine => machine.IsOn ? !machine.IsPaused : !run.Causes.Of(machine).HasListened)
            && run.Causes.FindLast(static fault => fault.Kind != RunCauses.Exit)?.Id is var latest && !(latest > last?.Id);

        foreach (Machine machine in _quitters.Where(static one => one.Machine.Boots == one.Number).Select(static one => one.Machine))
        {
            string statement = $"{machine.Name} has stopped itself after a fault, and nothing starts it again";
            Report(machine, $"the exit of {machine.Name}", statement, exception: null);
        }

        _quitters.Clear();
        TimeSpan end = world.Now + FaultMark.Lifetime;
        while (IsHealed() && _series.Where(one => one.Value.Counts && one.Value.GoesOn(world.Now)).ToArray() is [_, ..] open)
        {
            if (world.Now >= end)
            {
                Array.ForEach(Array.FindAll(open, one => one.Value.Since <= end - (FaultMark.Lifetime / 2)), Report);
                return;
            }

            await world.Harness.Process!.Clock.DelayAsync(QuietTime / 3, CancellationToken.None);
        }
    }

    private static void Report(KeyValuePair<(string Machine, string Place), Series> open)
    {
        (Machine machine, string place, Exception? exception) = (open.Value.Process!.Machine, open.Key.Place, open.Value.Exception);
        using var real = new RealScope();
        string statement = $"{place} on {machine.Name} still fails {FaultMark.Lifetime.TotalSeconds:0} s after the last fault has ended";
        Report(machine, place, statement + (exception is null ? ", with a status from 500 or no answer" : $": {exception}"), exception);
    }

    private static void Report(Machine machine, string place, string statement, Exception? exception)
    {
        var violation = new Violation(ViolationClass.Liveness, "liveness.no-recovery", statement) { Machine = machine.Name };
        violation = exception is null ? violation : violation.WithException(exception);
        machine.World.FailUnlessAccepted(violation with { Thrower = violation.Thrower ?? new(place, null) });
    }

    private Series? Find(Incarnation process, string place, bool creates) => _series.GetValueOrDefault((process.Machine.Name, place))
        ?? (creates && _series.Count < PlacesMax ? _series[(process.Machine.Name, place)] = new Series() : null);

    private sealed class Series
    {
        private TimeSpan _until;

        public bool Counts { get; set; }

        /// <summary>The process of the latest error; null after a success.</summary>
        public Incarnation? Process { get; set; }

        /// <summary>The machine whose fault has begun it.</summary>
        public Machine? Peer { get; set; }

        public TimeSpan? RequestedAt { get; set; }

        public TimeSpan Since { get; private set; }

        public Exception? Exception { get; set; }

        public bool GoesOn(TimeSpan now) => Process is { IsAlive: true } && now <= _until;

        /// <summary>Adds an error. The rarer the attempts are, the longer it takes to see whether the errors have ceased.</summary>
        public void Continue(Incarnation process, TimeSpan? previousAttempt)
        {
            TimeSpan now = process.World.Now, pause = now - (previousAttempt ?? now);
            TimeSpan until = now + QuietTime + (pause < FaultMark.Lifetime / 4 ? 2 * pause : FaultMark.Lifetime / 2);
            (Since, Process, _until) = (GoesOn(now) ? Since : now, process, until > _until ? until : _until);
        }
    }
}
