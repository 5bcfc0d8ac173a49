using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Guest.Tests.Hosts;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Guest.Tests.Requests;

/// <summary>One execution of a copy with a fault, and all that happens while its call is held. It blocks the calling thread.</summary>
internal sealed class InjectedTrial(RequestRun run, RequestCopies copies, RequestTrial trial, ArmedFault fault)
{
    private const int ClientErrors = 400;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(RequestOutcome.PatienceSeconds);
    private static readonly TimeSpan ExecutionTime = TimeSpan.FromMilliseconds(50);

    // Just beyond and below the default timeout of ADO.NET.
    private static readonly TimeSpan BeyondTimeout = TimeSpan.FromSeconds(35);
    private static readonly TimeSpan BelowTimeout = TimeSpan.FromSeconds(25);

    private readonly ApplicationHost _host = copies.Hosts.Current;
    private RunningCall? _struck;
    private bool _answersEarly;
    private Task<WebAnswer>? _other;
    private UnfinishedStop? _stop;

    private bool HasStruck => fault.HasStruck || trial.Call is [];

    private bool IsSentAgain =>
        run.Calls.Latest is { Fault: null } latest && latest.Name == trial.Call && latest.Owner == _struck!.Call.Owner;

    public TrialResult Execute()
    {
        using var cancellation = new CancellationTokenSource();
        long step = run.World.Scheduler.Steps;
        fault.Struck += OnStruck;
        Task<WebAnswer> request = copies.SendAsync(trial, CallOwners.Request, cancellation.Token);
        if (trial.Fault == MachineFaultKind.Hold && trial.Kind != TrialKind.Failure)
        {
            AwaitMoment(request);
            if (HasStruck)
            {
                Disturb(request, cancellation);
            }

            run.Calls.Disarm();
        }

        int? otherStatus = _other is null ? null : copies.StatusOf(_other);
        AnswerContent otherAnswer = _other is null ? default : RequestCopies.ContentOf(copies.LatestAnswer);
        int status = _host.Life.Ended is not null && !request.IsCompleted ? copies.Drop() : copies.StatusOf(request);
        long answerStep = run.World.Scheduler.Steps;

        // A task that the request has started may meet the error after the answer.
        bool mayOutlastAnswer = trial.Fault == MachineFaultKind.TransientError && Statuses.IsSuccess(status);
        if (mayOutlastAnswer || (trial.IsBackground && trial.Fault != MachineFaultKind.Hold))
        {
            run.Wait(() => fault.HasStruck, run.Settling);
            AwaitUnlocking();
        }

        RequestOutcome first = copies.Observe(trial, status, otherStatus, step, earlierCalls: 0);
        first = first with { OtherAnswer = otherAnswer, AnswerStep = answerStep };
        run.Calls.Disarm();
        bool isCancelled = cancellation.IsCancellationRequested && status != RequestOutcome.Hung;
        bool retries = HasStruck && _other is null && !first.HasHostStopped && (status >= ClientErrors || run.Plan.Retries);
        return new TrialResult(trial, isCancelled ? first with { Status = RequestOutcome.Cancelled } : first)
        {
            HasStruck = HasStruck,
            AnswersEarly = _answersEarly,
            Second = retries && !copies.Hosts.HasFailed ? copies.Retry(trial, CallOwners.Request) : null,
            Stop = _stop ?? (trial.Kind == TrialKind.Restart && _host.Survivor is { } work ? new(work, HasTimedOut: false) : null),
        };
    }

    private void OnStruck(RunningCall call)
    {
        _struck = call;
        if (trial.Kind == TrialKind.Crash)
        {
            LoseCall();
            run.Hosts.End(_host);
        }
    }

    private void LoseCall() => _struck?.Call = _struck.Call with { Fault = MachineFaultKind.RequestLost, Effect = null };

    private void Stop(Task request)
    {
        bool isAwaited = false;
        _stop = copies.Hosts.Stop(request, () =>
        {
            isAwaited = true;
            fault.Release();
        });
        if (!isAwaited)
        {
            LoseCall();
        }
    }

    private void AwaitMoment(Task request)
    {
        run.Wait(() => fault.HasStruck || request.IsCompleted, Patience);
        if (trial == RequestTrial.IdleRestart)
        {
            copies.Background.Await(trial);
        }
        else if (trial.IsBackground || trial.Kind is not (TrialKind.Overlap or TrialKind.Cancellation))
        {
            run.Wait(() => HasStruck, run.Settling);
        }

        if (trial.Part != CallPart.Request)
        {
            run.Sleep(ExecutionTime);
        }
    }

    private void Disturb(Task request, CancellationTokenSource cancellation)
    {
        if (trial.HasBacklog)
        {
            run.Wait(() => request.IsCompleted, RequestTrial.HoldTime);
            HoldDuring(_other = copies.SendAsync(trial, CallOwners.Other, CancellationToken.None));
        }

        switch (trial.Kind)
        {
            case TrialKind.Cancellation:
                // A callback of the token may block until the held call has ended.
                HoldDuring(cancellation.CancelAsync());
                break;
            case TrialKind.Overlap:
                HoldDuring(_other = copies.SendAsync(trial, CallOwners.Other, CancellationToken.None));
                break;
            case TrialKind.Delay when trial.HasReplica:
                HoldForReplica();
                break;
            case TrialKind.Delay:
                run.Sleep(RequestTrial.HoldTime);
                _answersEarly = request.IsCompleted;
                break;
            case TrialKind.Timeout:
                TimeSpan limit = _struck!.Call.Protocol.Role == ServerRole.Service ? Patience : BeyondTimeout;
                run.Wait(() => (request.IsCompleted && !trial.IsBackground) || IsSentAgain || copies.HasHostStopped, limit);
                run.Sleep(ExecutionTime);
                break;
            case TrialKind.Restart:
                Stop(request);
                break;
        }

        if (trial.ReplacesHost)
        {
            copies.Hosts.Replace();
        }
    }

    private void HoldDuring(Task work) => run.Wait(() => work.IsCompleted, RequestTrial.HoldTime);

    // A worker polls when it starts, or one period later.
    private void HoldForReplica()
    {
        copies.Hosts.AddReplica();
        TimeSpan poll = copies.Background.Period + RequestTrial.HoldTime;
        run.Wait(() => IsSentAgain, poll < BelowTimeout ? poll : BelowTimeout);
        run.Sleep(ExecutionTime);
    }

    // A client of SQLite repeats a refused statement until its timeout, and only then throws.
    private void AwaitUnlocking()
    {
        if (Array.Exists(run.Calls.Calls, static call => call.Fault is not null && call.Protocol == CallProtocol.Sqlite))
        {
            run.Sleep(SqliteCalls.LockTime);
        }
    }
}
