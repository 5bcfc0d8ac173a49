using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;

// Many bugs need other data than a test has, such as the last item in stock. A state is a recipe, such as "after four repetitions", so a
// recording needs no rows. It gets a screening and references of its own, and all rules apply unchanged. Real requests come before edits of
// rows, because a test without the simulator can repeat them.


namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Reaches the state of one trial, and sends the request there without a fault. It blocks the calling thread.</summary>
internal sealed class StateTrial(ObservedProcess process, HeldRequest held, RequestCopies copies, RequestTrial trial)
{
    private static readonly TimeSpan BeyondHour = TimeSpan.FromMinutes(61);

    // The timers that a long pause has made due need this time.
    private static readonly TimeSpan Awakening = TimeSpan.FromSeconds(10);

    private readonly StateSetup _setup = new(process, held, copies);

    private TrialState State => trial.State!;

    public TrialResult Execute()
    {
        TrialResult? result = State.Kind switch
        {
            StateKind.Boundary => FindBoundary(),
            StateKind.ManyRows => WithManyRows(),
            StateKind.ManyJobs => WithManyJobs(),
            StateKind.Later => AfterLifetime(),
            _ => AcrossClockChange(),
        };
        return (result ?? new TrialResult(trial, new RequestOutcome(RequestOutcome.Returned)) { IsVoid = true }) with { IsInjected = true };
    }

    // Only screening does this, so the references are known.
    private TrialResult? FindBoundary()
    {
        if (held.Plan.References is [] || !_setup.Edit(State))
        {
            return null;
        }

        var probe = new BoundaryProbe(trial, held.Plan);
        CapturedProgram program = Caller.CaptureProgram();
        bool isRefused = Caller.Unsimulated(() => probe.Execute((number, factor) => program.Run(() => Repeat(number, factor))));
        if (Caller.Unsimulated(() => LaterWork.WritesOf(held.Plan.References[0].First)) is not [])
        {
            AwaitWorkers(probe.Status);
        }

        RequestOutcome? again = isRefused && process.Rows.Restore() ? Send() : null;
        return Caller.Unsimulated(() => probe.Conclude(again, held.Gaps.Add));

        RequestOutcome Repeat(int number, int factor)
        {
            process.Calls.Begin();
            return new RequestOutcome(_setup.SendRepetition(State, number, factor)) { Calls = process.Calls.Calls };
        }
    }

    private TrialResult? WithManyRows()
    {
        if (!_setup.Edit(State))
        {
            return null;
        }

        RowChange[] copied = [.. process.Rows.Changes().Where(row => row.Table == State.Table && row.Kind == RowChangeKind.Inserted)];
        return WithWorkers(Send()) with { CopiedRows = copied };
    }

    private TrialResult? WithManyJobs()
    {
        process.Calls.Arm(CallOwners.Background, trial.Call, occurrence: 0, MachineFaultKind.Hold, duration: null);
        long step = process.World.Scheduler.Steps;
        bool areAccepted = _setup.Repeat(State);
        int status = copies.SendCopy();
        process.Calls.Disarm();
        TrialResult result = WithWorkers(copies.Observe(trial, status, otherStatus: null, step, earlierCalls: 0));
        return areAccepted ? result.With(ControlKind.WithoutCause, held.IsScreening ? null : InTwoBatches()) : null;
    }

    private RequestOutcome? InTwoBatches()
    {
        if (!process.Rows.Restore())
        {
            return null;
        }

        process.Calls.Begin();
        copies.SendCopy();
        held.Background.Settle();
        return _setup.Repeat(State) ? AwaitWorkers(RequestOutcome.Returned) : null;
    }

    // A worker may take its time after a full batch, so the run that confirms a finding gives it an hour.
    private TrialResult WithWorkers(RequestOutcome answered)
    {
        var result = new TrialResult(trial, AwaitWorkers(answered.Status) with { Answer = answered.Answer, Step = answered.Step });
        if (held.IsScreening)
        {
            return result;
        }

        held.Background.Skip(BeyondHour);
        return result with { Later = [AwaitWorkers(answered.Status)] };
    }

    /// <summary>Returns the outcome when a round of the workers changes nothing more, or when each row has had a round.</summary>
    private RequestOutcome AwaitWorkers(int status)
    {
        RequestOutcome now = held.Observe(status, step: 0);
        for (int round = 0; round <= State.Count; round++)
        {
            RequestOutcome before = now;
            held.Background.Settle();
            now = held.Observe(status, step: 0);
            if (BackgroundWork.HaveSameChanges(before, now))
            {
                break;
            }
        }

        return now;
    }

    private TrialResult? AfterLifetime()
    {
        if (copies.Hosts.FindFrozenClock() is not null || !_setup.Age(State))
        {
            return null;
        }

        process.Calls.Begin();
        RequestOutcome later = copies.Retry(trial, CallOwners.Request);

        // The test's own token has expired.
        if (later.Status == Statuses.Unauthorized && later.Calls.All(static call => call.SentToken is null))
        {
            return null;
        }

        bool asksNewHost = Statuses.IsServerError(later.Status) && !held.IsScreening;
        RequestOutcome? fresh = asksNewHost ? new ControlHosts(process, held, copies).SendToNewHost(trial, later) : null;
        return new TrialResult(trial, later).With(ControlKind.NewHost, fresh);
    }

    // The two copies are as far apart as those of a reference.
    private TrialResult? AcrossClockChange()
    {
        TimeSpan begin = TrialState.UntilClockChange - State.Time;
        if (process.World.Now > begin - (2 * Awakening))
        {
            return null;
        }

        TrialResult result = SendPairAt(begin);

        // The clocks change at a full hour, at which a quota or a bucket may begin on any day.
        return result.With(ControlKind.WithoutCause, process.Rows.Restore() ? SendPairAt(begin + TimeSpan.FromHours(2)).Second : null);
    }

    private TrialResult SendPairAt(TimeSpan begin)
    {
        held.Background.Jump(begin - Awakening - process.World.Now);
        process.Sleep(begin - process.World.Now);
        process.Calls.Begin();
        long step = process.World.Scheduler.Steps;
        int status = copies.SendCopy();
        process.Sleep(State.Time);
        return new TrialResult(trial, held.Observe(status, step)) { Second = copies.Complete(trial, CallOwners.Other) };
    }

    private RequestOutcome Send()
    {
        process.Calls.Begin();
        return copies.Complete(trial, CallOwners.Request);
    }
}
