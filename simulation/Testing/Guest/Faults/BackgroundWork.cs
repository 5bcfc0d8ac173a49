using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Coverage;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Rows;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Testing.Guest.Faults;

/// <summary>Waits for the work that a host does after a request, such as sending the messages of an outbox.</summary>
internal sealed class BackgroundWork(RequestRun run)
{
    private const int QuietRoundsMax = 10;

    // Work may have two stages, or fail once.
    private const int Polls = 2;

    private static readonly TimeSpan Survey = TimeSpan.FromSeconds(61);
    private static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(100);

    // Covers a task that a request starts with a delay, in a host that does not poll.
    private static readonly TimeSpan SettlingMin = TimeSpan.FromSeconds(6);

    private bool _hasReacted;

    /// <summary>The longest pause between two polls of the idle host.</summary>
    public TimeSpan Period => (run.Settling - SettlingMin) / Polls;

    /// <summary>Lets the work of earlier requests end, and marks the rows.</summary>
    public void Prepare()
    {
        run.Calls.DefaultOwner = CallOwners.Background;
        run.Calls.FirstOpenOwner = run.NewOwner();
        run.EarlierCalls = run.Calls.Calls;
        run.Calls.Begin();
        run.Errors.Clear();
        if (run.Settling == TimeSpan.Zero)
        {
            run.Settling = MeasureSettling();
        }
        else
        {
            run.Sleep(run.Settling);
            AwaitQuiet();
        }

        run.Rows.Mark();
        if (run.Calls.Count > 0)
        {
            FindIdleChanges();
        }

        run.Errors.IgnoreRepeated();
    }

    /// <summary>Screening omits the long wait if the first execution has shown that it changes nothing.</summary>
    public void Await(RequestTrial trial)
    {
        AwaitQuiet();

        // The client of a broker reconnects only after some seconds.
        if (run.Plan.Trial is not null || trial.IsBackground || trial.Kind.ReplacesHost || _hasReacted
            || Array.Exists(run.Calls.Calls, static call => call is { Protocol.Role: ServerRole.Broker, Fault: not null }))
        {
            Settle();
        }
        else if (run.References is [])
        {
            RequestOutcome early = run.Observe(RequestOutcome.Returned, step: 0);
            Settle();
            AwaitSlowBuffer();
            RequestOutcome late = run.Observe(RequestOutcome.Returned, step: 0);
            _hasReacted = early.Calls.Any(static call => call.Owner != CallOwners.Request && call.Writes && !Bookkeeping.Includes(call))
                || !HaveSameChanges(early, late);
        }
    }

    /// <summary>Waits for a moment without calls, so that no work is seen half done.</summary>
    public void AwaitQuiet()
    {
        int before = -1;
        for (int round = 0; round < QuietRoundsMax && (run.Calls.Count != before || run.Calls.IsBusy); round++)
        {
            before = run.Calls.Count;
            run.Sleep(Quiet);
        }
    }

    /// <summary>Lets a long time pass at no cost: all machines pause, and then each timer that is due fires once.</summary>
    public void Skip(TimeSpan time)
    {
        Jump(time);
        run.Sleep(SettlingMin / Polls);
        AwaitQuiet();
    }

    /// <summary>Like <see cref="Skip"/>, but does not wait for the work of those timers.</summary>
    public void Jump(TimeSpan time)
    {
        AwaitQuiet();
        Machine[] running = [.. run.World.Machines.Where(static machine => machine is { IsOn: true, IsPaused: false })];
        run.World.Scheduler.Schedule(new ForMachines(running, static machine => machine.Pause()), 0);
        run.World.Scheduler.Schedule(new ForMachines(running, static machine => machine.Resume()), time.Ticks);
        run.Session.Observer.Hangs.Postpone(time);
        Caller.Threads.Suspend(time);
    }

    public static bool HaveSameChanges(RequestOutcome early, RequestOutcome late) =>
        early.Effects.Count == late.Effects.Count && Caller.Unsimulated(() => TextOf(early.Rows) == TextOf(late.Rows));

    /// <summary>Returns the longest pause before a call, since the previous one with its name or since the start.</summary>
    internal static TimeSpan LongestPeriod(IEnumerable<ObservedCall> calls, TimeSpan start) =>
        calls.GroupBy(static call => call.Name, static call => call.At, StringComparer.Ordinal)
            .SelectMany(times => times.Zip(times.Prepend(start), static (time, previous) => time - previous)).DefaultIfEmpty().Max();

    private static string TextOf(IEnumerable<RowChange> rows) => string.Join('\n', rows.Select(RecordCodec.Encode));

    private TimeSpan MeasureSettling()
    {
        TimeSpan start = run.World.Now;

        // An earlier request may have filled a buffer, which makes no call while it is empty.
        bool isFirstRequest = run.Plan.Target == 0 && run.Session.Run.Tests is [_];
        if (isFirstRequest && run.Plan.Survey is { } known && known.Settling < Survey)
        {
            // The test may have filled one too, so each timer fires once.
            int processor = run.Session.Process.Processor;
            TimeSpan duration = Caller.Unsimulated(() =>
                CoreLibrary.DurationsOfTimers(processor).Select(static one => one + Quiet).Where(static one => one < Survey)
                    .Append(known.Settling).Max());
            HostSurvey shorter = Watch(start, duration);
            if (Caller.Unsimulated(() => known.Predicts(shorter)))
            {
                return shorter.Settling > known.Settling ? shorter.Settling : known.Settling;
            }
        }

        run.Survey = Watch(start, Survey);
        return run.Survey.Settling;
    }

    private HostSurvey Watch(TimeSpan start, TimeSpan duration)
    {
        if (run.World.Now < start + duration)
        {
            run.Wait(() => !CheckLimits.IdleCalls.Allows(run.Calls.Count + 1, NotedGaps.Add), start + duration - run.World.Now);
        }

        ObservedCall[] calls = run.Calls.Calls;
        AwaitQuiet();
        HostedProcess process = run.Session.Process;
        return Caller.Unsimulated(() =>
        {
            IEnumerable<string> polls = from name in calls.CountBy(static call => call.Name) where name.Value > 1 select name.Key;
            IEnumerable<string> threads = from thread in process.Waiting where thread.HasTimeout select thread.WaitsFor;
            TimeSpan settling = SettlingMin + (Polls * LongestPeriod(calls, start));
            return new HostSurvey(settling, [.. polls], [.. threads, .. CoreLibrary.DescribeTimers(process.Processor)]);
        });
    }

    /// <summary>Waits as long as the workers may need to react.</summary>
    public void Settle()
    {
        run.Sleep(run.Settling);
        AwaitQuiet();
    }

    private void FindIdleChanges()
    {
        run.Calls.Begin();
        run.Sleep(run.Settling / Polls);
        AwaitQuiet();
        RequestOutcome idle = run.Observe(RequestOutcome.Returned, step: 0);
        run.IdleChanges = Caller.Unsimulated(() => IdleChange.In(idle));
        run.Polls = Caller.Unsimulated(() => idle.Calls.Select(static call => call.Name).Distinct().ToArray());
    }

    // A buffer makes no call while it is empty, so the survey has not seen its period.
    private void AwaitSlowBuffer()
    {
        if (!run.Plan.IsQuery && run.Settling < Survey && !HasEffect())
        {
            run.Sleep(Survey);
            AwaitQuiet();
            run.Settling += HasEffect() ? Survey : TimeSpan.Zero;
        }

        bool HasEffect() => run.Observe(RequestOutcome.Returned, step: 0) is not { Rows: [], Effects: [] };
    }
}
