// Work that is alive when its stop returns is not yet a defect: a cancelled loop needs a moment to unwind. So the judge first lets virtual
// time pass, and then asks four questions about each stop: has it timed out, has its work acted afterwards, is work still alive, and has
// the stop itself never returned?
//
// In a run with a StopMoment, the simulator has stopped the object earlier than its test would, and has cut the test short. Work that
// waits for something that only the rest of the test provides, such as a TaskCompletionSource, then waits through no fault of the object.

using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Guest.Runtime.Verdicts;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Suites;
using SimGraph.Hosting.Model.Violations;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Tests.Suites.Stops;

/// <summary>Gives the work of stopped objects time to end, and ranks what it has done by its consequence.</summary>
internal sealed class StopJudge(HostedProcess process, OwnCode own, WorkLedger ledger, IReadOnlyList<ObservedStop> stops, Action endStops)
{
    private const int StepsMax = 5000;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan BusyTimeLimit = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);

    private bool _hasWaited;

    /// <summary>Raised before each pause, which is no hang of the test.</summary>
    public event Action? Waiting;

    /// <summary>Whether an early stop has ended the test before its own stop.</summary>
    public bool HasRefusedCall { get; set; }

    /// <summary>Whether more time could change the verdict. Call it on a thread of the program.</summary>
    public bool IsOpen => !stops.Any(static stop => stop is { IsAwaited: true, Activity: not null })
        && stops.Any(stop => stop is { Ended: null } or { IsPending: true } or { Second.IsPending: true }
            || (stop.IsInForce && Caller.Unsimulated(() => ledger.AliveAfter(stop)) is not []));

    private StopMoment? Moment => process.Tests?.Run.Stop;

    private World World => process.Machine.World;

    public void AwaitWork()
    {
        (TimeSpan start, long steps) = (World.Now, World.Scheduler.Steps);
        while (IsOpen && World.Now - start < (World.Scheduler.Steps - steps < StepsMax ? TimeLimit : BusyTimeLimit))
        {
            Waiting?.Invoke();
            Caller.Threads.Suspend(FirstPause + ((World.Now - start) / 4), () => stops is [.., { Ended: null, IsPending: false }]);
            endStops();
        }

        _hasWaited = IsOpen;
    }

    /// <summary>Returns null if all work has ended with its owner, or has only unwound.</summary>
    public TestRunResult? Judge(TestRunResult result)
    {
        (StopVerdict? verdict, string message) = Verdicts().FirstOrDefault();
        return verdict is null ? null : result with
        {
            Verdict = TestVerdict.Leak,
            Test = process.Tests!.Run.Tests[0].Name,
            Signature = $"{(verdict.IsError ? "outlives" : "late after")} {verdict.Method}",
            Message = message,
            Stop = verdict,
        };
    }

    /// <summary>Returns the work of a service that has outlived a stop.</summary>
    public IEnumerable<Leftover> Leftovers() =>
        from found in Verdicts().DistinctBy(static one => one.Verdict.Method)
        select new Leftover("work", $"{found.Verdict.Title}\n{found.Message}")
        {
            IsOwnWork = found.Verdict.IsError,
            Place = found.Verdict.Method,
        };

    private IEnumerable<(StopVerdict Verdict, string Message)> Verdicts() =>
        stops.OrderBy(static stop => stop.Owner.IsHost).SelectMany(stop => Judge(stop, new StopText(process, own)))
            .OrderBy(static one => !one.Verdict.IsError);

    private IEnumerable<(StopVerdict Verdict, string Message)> Judge(ObservedStop stop, StopText text)
    {
        if (stop.Second is { } second)
        {
            if (second.HasFailed || stop.Call.HasFailed || (_hasWaited && second.IsPending != stop.Call.IsPending))
            {
                yield return StopText.Overlaps(stop, second);
            }

            yield break;
        }

        if (stop is { HasTimedOut: true, Owner.IsHost: false } && stop.Left.FirstOrDefault(stop.Owner.HasCodeOf) is { } slow)
        {
            // After an early stop, the work may wait for a signal that the rest of the test would have given. That is only a warning. A
            // wait for a socket or a delay does not depend on the test, so its timeout remains an error.
            bool isCertain = Moment is null || !slow.IsAlive || WaitsForPeer(slow) || DelayOf(slow) is not null;
            yield return isCertain ? text.TimesOut(stop, slow) : text.Hangs(stop, slow);
        }

        // A shared object may count its users: after two calls of Start, only the second Stop ends the work. So work may continue if a
        // later call of the same method has ended it.
        if (stop.Activity is not null && stop.Successor?.Name != stop.Name)
        {
            yield return text.Continues(stop);
        }

        if (_hasWaited && stop.IsInForce && EndlessWorkOf(stop) is { } work)
        {
            // After an early stop, work may wait for a signal that the rest of the test would have given, which is no leak. But only the
            // object can dispose its timer, and a read from a socket lasts for ever if the peer stays silent. Those are always leaks.
            bool isCertain = work.IsTimer || WaitsForPeer(work) || (stop.Activity is not null && Moment is null);
            if (isCertain || Moment is null)
            {
                yield return text.NeverEnds(stop, work, isError: stop.Activity is not null || (stop.IsFinal && !Sleeps(work)));
            }
        }

        if (_hasWaited && !HasRefusedCall && stop.Ended is null && Moment is { Wait: not null } && !stop.Owner.IsHost
            && EndlessWorkOf(stop) is { } awaited)
        {
            yield return text.Hangs(stop, awaited);
        }
    }

    // Work in Task.Delay(1 hour) outlasts the wait of the judge, but may end after that delay. So it is only a warning.
    private static bool Sleeps(StartedWork work) => DelayOf(work) > TimeLimit;

    private static TimeSpan? DelayOf(StartedWork work) => AsyncFrame.AwaitedIn(work.Handle) is Task delay
        && Members.Read(delay, "_timer", "_dueTime") is uint due ? TimeSpan.FromMilliseconds(due) : null;

    private static bool WaitsForPeer(StartedWork work) => AwaitedOperation.DescriptorOf(AsyncFrame.AwaitedIn(work.Handle)) is not null;

    // A loop that awaits a fake of the test, or the worker of a shared queue, cannot end until that code answers, so it is not blamed. Of
    // the object's own work, a timer or a read from a socket is preferred, because it is the most certain leak.
    private StartedWork? EndlessWorkOf(ObservedStop stop)
    {
        StartedWork[] alive = ledger.AliveAfter(stop);
        StartedWork[] foreign = Array.FindAll(alive, work => !stop.Owner.HasCodeOf(work) && !work.IsFunction());
        return alive.Where(work => stop.Owner.HasCodeOf(work) && !foreign.Any(other => other.IsAwaitedByAny([work])))
            .Where(static work => AsyncFrame.AwaitedIn(work.Handle) is not Task { IsCompleted: true })
            .MinBy(work => (!(work.IsTimer || WaitsForPeer(work)), work.IsAwaitedByAny(alive)));
    }
}
