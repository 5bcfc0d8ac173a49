using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Guest.Runtime.Threads;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Guest.Faults;

// The wait for background work is measured: the idle host is watched for a minute, and later waits last as long as its polls need. Work
// with a longer period is not awaited.

/// <summary>Waits for the work that a host does after a request, such as sending the messages of an outbox.</summary>
internal sealed class BackgroundWork(ObservedProcess process, HeldRequest held)
{
    private const int QuietRoundsMax = 10;

    // Work may have two stages, or fail once.
    private const int Polls = 2;

    private static readonly TimeSpan Survey = TimeSpan.FromSeconds(61);
    private static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(100);

    // Covers a task that a request starts with a delay, in a host that does not poll.
    private static readonly TimeSpan SettlingMin = TimeSpan.FromSeconds(6);

    private IReadOnlyList<IdleChange> _idleChanges = [];
    private HostSurvey? _survey;
    private bool _hasReacted;

    /// <summary>See <see cref="IdleHost.Settling"/>. While it is zero, <see cref="Prepare"/> measures it.</summary>
    public TimeSpan Settling { get; set; } = held.Plan.Settling;

    public IdleHost Idle => new(Settling) { Survey = _survey, Changes = _idleChanges };

    /// <summary>See <see cref="RequestOutcome.Polls"/>.</summary>
    public IReadOnlyList<string> IdleCalls { get; private set; } = [];

    /// <summary>The longest pause between two polls of the idle host.</summary>
    public TimeSpan Period => (Settling - SettlingMin) / Polls;

    private bool IsInBatch => process.Session.Run.IsBatch;

    /// <summary>Lets the work of earlier requests end, and marks the rows.</summary>
    public void Prepare()
    {
        process.Calls.DefaultOwner = CallOwners.Background;
        process.Calls.FirstOpenOwner = process.Requests.NewOwner();
        process.Calls.Begin();
        process.Errors.Clear();
        if (Settling == TimeSpan.Zero)
        {
            Settling = MeasureSettling();
        }
        else
        {
            AwaitTimers(Settling);
        }

        process.Rows.Mark();
        if (process.Calls.Count > 0)
        {
            FindIdleChanges();
        }

        process.Errors.IgnoreRepeated();
    }

    /// <summary>Screening omits the long wait if the first execution has shown that it changes nothing.</summary>
    public void Await(RequestTrial trial)
    {
        AwaitQuiet();

        // The client of a broker reconnects only after some seconds.
        if (!held.IsScreening || trial.IsBackground || trial.Kind.ReplacesHost || _hasReacted
            || Array.Exists(process.Calls.Calls, static call => call is { Protocol.Role: ServerRole.Broker, Fault: not null }))
        {
            Settle();
        }
        else if (held.Plan.References is [])
        {
            RequestOutcome early = held.Observe(RequestOutcome.Returned, step: 0);
            AwaitTimers(Settling);
            AwaitSlowBuffer();
            RequestOutcome late = held.Observe(RequestOutcome.Returned, step: 0);
            _hasReacted = early.Calls.Any(static call => call.Owner != CallOwners.Request && call.Writes && !Bookkeeping.Includes(call))
                || !HaveSameChanges(early, late);
            if (_hasReacted && IsInBatch)
            {
                Settle();
            }
        }
    }

    /// <summary>Waits for a moment without calls, so that no work is seen half done.</summary>
    public void AwaitQuiet()
    {
        int before = -1;
        for (int round = 0; round < QuietRoundsMax && (process.Calls.Count != before || process.Calls.IsBusy); round++)
        {
            before = process.Calls.Count;
            process.Sleep(Quiet);
        }
    }

    /// <summary>Lets a long time pass at no cost: all machines pause, and then each timer that is due fires once.</summary>
    public void Skip(TimeSpan time)
    {
        Jump(time);
        process.Sleep(SettlingMin / Polls);
        AwaitQuiet();
    }

    /// <summary>Like <see cref="Skip"/>, but does not wait for the work of those timers.</summary>
    public void Jump(TimeSpan time)
    {
        AwaitQuiet();
        Machine[] running = [.. process.World.Machines.Where(static machine => machine is { IsOn: true, IsPaused: false })];
        process.World.Scheduler.Schedule(new ForMachines(running, static machine => machine.Pause()), 0);
        process.World.Scheduler.Schedule(new ForMachines(running, static machine => machine.Resume()), time.Ticks);
        process.Observer.Hangs.Postpone(time);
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
        TimeSpan start = process.World.Now;

        // An earlier request may have filled a buffer, which makes no call while it is empty.
        bool isFirstRequest = held.Plan.Target == 0 && process.Session.Run.Tests is [_];
        if (isFirstRequest && held.Job is ScreenJob { Survey: { } known } && known.Settling < Survey)
        {
            // The test may have filled one too, so each timer fires once.
            int processor = process.Hosted.Processor;
            TimeSpan duration = Caller.Unsimulated(() =>
                CoreLibrary.DurationsOfTimers(processor).Select(static one => one + Quiet).Where(static one => one < Survey)
                    .Append(known.Settling).Max());
            HostSurvey shorter = Watch(start, duration);
            if (Caller.Unsimulated(() => known.Predicts(shorter)))
            {
                return shorter.Settling > known.Settling ? shorter.Settling : known.Settling;
            }
        }

        _survey = Watch(start, Survey);
        return _survey.Settling;
    }

    private HostSurvey Watch(TimeSpan start, TimeSpan duration)
    {
        if (process.World.Now < start + duration)
        {
            process.Wait(() => !CheckLimits.IdleCalls.Allows(process.Calls.Count + 1, NotedGaps.Add), start + duration - process.World.Now);
        }

        ObservedCall[] calls = process.Calls.Calls;
        AwaitQuiet();
        HostedProcess hosted = process.Hosted;
        return Caller.Unsimulated(() =>
        {
            IEnumerable<string> polls = from name in calls.CountBy(static call => call.Name) where name.Value > 1 select name.Key;
            IEnumerable<string> threads = from thread in hosted.Waiting where thread.HasTimeout select thread.WaitsFor;
            TimeSpan settling = SettlingMin + (Polls * LongestPeriod(calls, start));
            return new HostSurvey(settling, [.. polls], [.. threads, .. CoreLibrary.DescribeTimers(hosted.Processor)]);
        });
    }

    /// <summary>Waits as long as the workers may need to react.</summary>
    public void Settle()
    {
        process.Sleep(Settling);
        AwaitQuiet();
    }

    // If one worker polls each minute and another twice a second, these waits cost more than all trials of a first pass. So a batch only
    // lets each timer fire twice. If it misses work in that way, the request has another effect alone, and its trials are repeated.
    private void AwaitTimers(TimeSpan time)
    {
        if (IsInBatch && time > Polls * SettlingMin)
        {
            for (int poll = 0; poll < Polls; poll++)
            {
                Skip(time / Polls);
            }

            return;
        }

        process.Sleep(time);
        AwaitQuiet();
    }

    private void FindIdleChanges()
    {
        process.Calls.Begin();
        AwaitTimers(Settling / Polls);
        RequestOutcome idle = held.Observe(RequestOutcome.Returned, step: 0);
        _idleChanges = Caller.Unsimulated(() => IdleChange.In(idle));
        IdleCalls = Caller.Unsimulated(() => idle.Calls.Select(static call => call.Name).Distinct().ToArray());
    }

    // A buffer makes no call while it is empty, so the survey has not seen its period.
    private void AwaitSlowBuffer()
    {
        if (!held.Plan.IsQuery && Settling < Survey && !HasEffect())
        {
            AwaitTimers(Survey);
            Settling += HasEffect() ? Survey : TimeSpan.Zero;
        }

        bool HasEffect() => held.Observe(RequestOutcome.Returned, step: 0) is not { Rows: [], Effects: [] };
    }
}
