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

    /// <summary>Notes an error that is no violation.</summary>
    /// <param name="process">The process that has it.</param>
    /// <param name="place">The method or the route.</param>
    /// <param name="exception">Null if there is only a status.</param>
    /// <param name="isOfFault">Whether a fault explains it.</param>
    public void Note(Incarnation process, string place, Exception? exception, bool isOfFault)
    {
        // A call that the network itself refuses has a lasting reason, such as a wrong name.
        if ((isOfFault || exception?.GetBaseException() is not SocketException) && Find(process, place, counts: isOfFault) is { } series)
        {
            TimeSpan now = process.World.Now;
            series.Since = series.GoesOn(now) ? series.Since : now;
            (series.Process, series.Exception) = (process, exception);

            // An old exception is a stored failure, as in a cached task. It comes back only when the same thing is asked again.
            TimeSpan age = now - (((SimulatedProcess)process.Intercepted!).Trails.Origins
                .LastOrDefault(origin => origin.Exception == exception)?.At ?? now);
            TimeSpan until = now + QuietTime + (age < FaultMark.Lifetime / 4 ? 2 * age : FaultMark.Lifetime / 2);
            series.Until = until > series.Until ? until : series.Until;
        }
    }

    /// <summary>Ends the errors of a route.</summary>
    public void NoteSuccess(Incarnation process, string place)
    {
        if (Find(process, place, counts: true) is { } series)
        {
            (series.Counts, series.Process) = (true, null);
        }
    }

    /// <summary>Returns when the errors have ceased, or if the scenario has a further fault.</summary>
    public async Task WaitAsync(InterceptedRun run)
    {
        (World world, FaultMark? last) = (run.World, run.Causes.Latest);
        bool IsHealed() => world.Machines.All(machine => machine.IsOn ? !machine.IsPaused : !run.Causes.Of(machine).HasListened)
            && run.Causes.FindLast(static fault => fault.Kind != RunCauses.Exit)?.Id is var latest && !(latest > last?.Id);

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
        string statement = $"{place} on {machine.Name} still fails {FaultMark.Lifetime.TotalSeconds:0} s after the last fault has ended"
            + (exception is null ? ", with a status of 500 or above" : $": {exception}");
        var violation = new Violation(ViolationClass.Liveness, "liveness.no-recovery", statement) { Machine = machine.Name };
        machine.World.FailUnlessAccepted(
            exception is null ? violation with { Thrower = new(place, null) } : violation.WithException(exception));
    }

    private Series? Find(Incarnation process, string place, bool counts) => _series.GetValueOrDefault((process.Machine.Name, place))
        ?? (_series.Count == PlacesMax ? null : _series[(process.Machine.Name, place)] = new Series { Counts = counts });

    private sealed class Series
    {
        public bool Counts { get; set; }

        /// <summary>The process of the latest error; null after a success.</summary>
        public Incarnation? Process { get; set; }

        public TimeSpan Since { get; set; }

        /// <summary>When it counts as ended, unless there is another error.</summary>
        public TimeSpan Until { get; set; }

        public Exception? Exception { get; set; }

        public bool GoesOn(TimeSpan now) => Process is { IsAlive: true } && now <= Until;
    }
}
