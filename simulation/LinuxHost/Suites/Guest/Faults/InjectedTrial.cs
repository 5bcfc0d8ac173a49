using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Calls;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>
/// Executes one trial: it starts the first actor, lets the trial's kind act while the call is held, observes the outcome, and repeats a
/// request that has failed. It blocks the calling thread.
/// </summary>
internal sealed class InjectedTrial(ObservedProcess process, HeldRequest held, RequestCopies copies, RequestTrial trial, ArmedFault? fault)
    : IHeldCall, IDisposable
{
    private const int ClientErrors = 400;

    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    // Just below the default timeouts of ADO.NET and of HttpClient, so that the held call does not fail.
    private static readonly TimeSpan LongestQuery = TimeSpan.FromSeconds(25), LongestHttpCall = TimeSpan.FromSeconds(95);

    private readonly ApplicationHost _host = copies.Hosts.Current;
    private readonly CancellationTokenSource _cancellation = new();
    private Task<WebAnswer>? _request;
    private Task<WebAnswer>? _other;
    private RunningCall? _faulted;
    private ArmedFault? _secondSwitch;
    private StopEvidence? _stop;
    private bool _hasStopBegun;
    private bool _answersEarly;
    private bool _repeatsSuccess;
    private bool _isVoid;
    private TimeSpan? _timedOutAfter;

    public RequestTrial Trial => trial;

    public ObservedCall Call => _faulted!.Call;

    public bool IsAnswered => Leader.IsCompleted;

    public bool IsSentAgain =>
        process.Calls.Latest is { Fault: null } latest && CallMatching.AreSame(latest.Name, trial.Call) && latest.Owner == Call.Owner;

    public bool IsSecondHeld => _secondSwitch is { IsInjected: true };

    public bool HasHostStopped => copies.HasHostStopped;

    public TimeSpan LongHoldTime => trial.Hold == LongHold.Lease || Round > LongestHold ? LongestHold : Round;

    private TimeSpan Round => held.Background.Period + RequestTrial.HoldTime;

    private TimeSpan LongestHold =>
        (trial.Timeout - (2 * RequestTrial.HoldTime)) ?? (Call.Protocol.Role == ServerRole.Service ? LongestHttpCall : LongestQuery);

    private bool PartnerBegins => trial is { IsOfPartner: true, Kind: HeldCallTrial };

    private Task<WebAnswer> Leader => PartnerBegins ? _other! : _request!;

    private bool IsInjected => trial.Call is [] || fault!.IsInjected;

    private bool HoldsTasks => trial.Kind is HeldCallTrial { HoldsTasks: true };

    public TrialResult Execute()
    {
        long step = process.World.Scheduler.Steps;
        fault?.Injected += OnInjected;
        RunActors();
        int? otherStatus = _other is null ? null : copies.StatusOf(_other);
        AnswerContent otherAnswer = _other is null ? default : RequestCopies.ContentOf(copies.LatestAnswer);
        int status = _host.Life.Ended is not null && !IsAnswered ? copies.Drop() : copies.StatusOf(_request!);
        long answerStep = process.World.Scheduler.Steps;
        AwaitLateFault(status);
        RequestOutcome first = copies.Observe(trial, status, otherStatus, step, earlierCalls: 0);
        first = first with { OtherAnswer = otherAnswer, AnswerStep = answerStep };
        process.Calls.Disarm();
        if (_cancellation.IsCancellationRequested && status != RequestOutcome.Hung)
        {
            first = first with { Status = RequestOutcome.Cancelled };
        }

        bool canRepeat = IsInjected && _other is null && !first.HasHostStopped && !copies.Hosts.HasFailed;
        bool wantsToRepeat = status >= ClientErrors || held.Confirmation is { Retries: true } || _repeatsSuccess;
        return new TrialResult(trial, first)
        {
            IsInjected = IsInjected,
            IsVoid = _isVoid,
            TimedOutAfter = _timedOutAfter,
            AnswersEarly = _answersEarly,
            Second = canRepeat && wantsToRepeat ? copies.Retry(trial, CallOwners.Request) : null,
            Stop = _stop ?? (_hasStopBegun ? _host.Survivor : null),
        };
    }

    public void Dispose() => _cancellation.Dispose();

    public void Wait(Func<bool> until, TimeSpan limit) => process.Wait(until, limit);

    public void Sleep(TimeSpan time) => process.Sleep(time);

    public void SendSecondRequest()
    {
        if (trial.IsBackground)
        {
            HoldDuring(Leader);
        }

        Task second = SendAsync(trial.SecondOwner);
        process.Wait(() => second.IsCompleted || IsSecondHeld, RequestTrial.HoldTime);
    }

    // A callback of the token may block until the held call has ended.
    public void CancelRequest() => HoldDuring(_cancellation.CancelAsync());

    public void RepeatRequest() => _repeatsSuccess = true;

    public void AddReplica() => copies.Hosts.AddReplica();

    public void StopHost()
    {
        bool isAwaited = false;
        _hasStopBegun = true;
        _stop = copies.Hosts.Stop(_request!, () =>
        {
            isAwaited = true;
            fault!.Release();
        });
        if (!isAwaited)
        {
            LoseCall();
        }
    }

    public void KillHost()
    {
        LoseCall();
        process.Hosts.End(_host);
    }

    public void ReplaceHost() => copies.Hosts.Replace();

    private Task<WebAnswer> SendAsync(int owner) => owner == CallOwners.Request
        ? _request = copies.SendAsync(trial, owner, _cancellation.Token)
        : _other = copies.SendAsync(trial, owner, CancellationToken.None);

    private void RunActors()
    {
        AwaitSlowPoll();
        using UnawaitedWork? unawaited = HoldsTasks ? new UnawaitedWork(process, holds: true) : null;
        _ = SendAsync(PartnerBegins ? CallOwners.Other : CallOwners.Request);
        if (trial.Kind is HeldCallTrial kind)
        {
            HoldCall(kind);
        }
        else if (trial.Partner is not null)
        {
            process.Wait(() => IsAnswered, TimeLimit);
            process.Sleep(IHeldCall.ExecutionTime);
            if (Statuses.IsServerError(copies.StatusOf(SendAsync(CallOwners.Other))))
            {
                process.Calls.Disarm();
                copies.Retry(trial, CallOwners.Other);
            }
        }

        // The partner has not made the call at which it should be held.
        if (_request is null)
        {
            _ = SendAsync(CallOwners.Request);
        }
    }

    // No call can be held for a long period. So a jump lets all timers fire together, and the request is sent just before their next round.
    private void AwaitSlowPoll()
    {
        if (trial is { Hold: LongHold.Period, IsBackground: false } && Round > LongestQuery)
        {
            held.Background.Jump(Round);
            process.Sleep(Round - (LongestQuery / 2));
        }
    }

    private void OnInjected(RunningCall call)
    {
        _faulted = call;
        (trial.Kind as HeldCallTrial)?.OnCall(this);
    }

    private void HoldCall(HeldCallTrial kind)
    {
        process.Wait(() => fault!.IsInjected || IsAnswered, TimeLimit);
        if (trial == RequestTrial.IdleRestart)
        {
            held.Background.Await(trial);
        }
        else if (trial.IsBackground || !kind.NeedsOpenRequest)
        {
            process.Wait(() => IsInjected, held.Background.Settling);
        }

        // If only the answer or the commit is held, the server first executes the rest.
        if (trial.Part != CallPart.Request)
        {
            process.Sleep(IHeldCall.ExecutionTime);
        }

        if (IsInjected)
        {
            ArmSecondSwitch();
            kind.Disturb(this);
            _answersEarly = IsAnswered && !IsSecondHeld;
            _timedOutAfter = trial.Hold == LongHold.None ? null : process.Errors.FindTimeout(after: Call.At) - Call.At;
            _isVoid = trial.Hold != LongHold.None && IsHeldTooLong();
        }

        // A worker gives no sign of the end of its round, so it gets the whole time.
        if (IsSecondHeld)
        {
            process.Wait(() => IsAnswered && !trial.IsBackground, RequestTrial.HoldTime);
        }

        process.Calls.Disarm();
    }

    // The second hold itself releases the first, and ends after a fixed time. This thread may be waiting for a host to start.
    private void ArmSecondSwitch()
    {
        if (trial.SecondSwitch is var (call, occurrence))
        {
            _secondSwitch =
                process.Calls.Arm(trial.SecondOwner, call, occurrence, MachineFaultKind.Hold, RequestTrial.HoldTime, trial.UsesReplica);
            _secondSwitch.Injected = second =>
                process.World.Scheduler.Schedule(new ForMachines([second.Client], _ => fault!.Release()), 0);
        }
    }

    // The application may have a shorter timeout than the default. What follows that is the subject of TimeoutTrial.
    private bool IsHeldTooLong() => (trial is { Hold: LongHold.Period, IsBackground: true } && Round > LongestHold)
        || (!trial.IsBackground && _answersEarly)
        || _timedOutAfter is not null;

    private void HoldDuring(Task work) => process.Wait(() => work.IsCompleted, RequestTrial.HoldTime);

    private void LoseCall() => _faulted?.Call = _faulted.Call with { Fault = MachineFaultKind.RequestLost, Effect = null };

    // Background work, or a task that the request has started, may meet the fault only after the answer.
    private void AwaitLateFault(int status)
    {
        // A task may begin with a long delay.
        if (HoldsTasks)
        {
            held.Background.Skip(TimeSpan.FromMinutes(1));
        }

        MachineFaultKind? kind = trial.Kind.Fault;
        bool mayOutlastAnswer = kind == MachineFaultKind.TransientError && Statuses.IsSuccess(status);
        bool failsInBackground = trial.IsBackground && kind != MachineFaultKind.Hold;
        if (!mayOutlastAnswer && !failsInBackground)
        {
            return;
        }

        process.Wait(() => fault!.IsInjected, held.Background.Settling);

        // A client of SQLite repeats a refused statement until its timeout, and only then throws.
        if (Array.Exists(process.Calls.Calls, static call => call.Fault is not null && call.Protocol == CallProtocol.Sqlite))
        {
            process.Sleep(SqliteCalls.LockTime);
        }
    }
}
