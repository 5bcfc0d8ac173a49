using System.Text;
using SimGraph.Hosting.Guest.Calls;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Hosting.Model.Requests;

namespace SimGraph.Hosting.Guest.Requests;

/// <summary>Executes trials on copies of a held request. Its methods block the calling thread of the test process.</summary>
internal sealed class CopyTrials(RequestRun run, CopyTrials.Sender send, BackgroundWork background, CancellationToken hostStopping)
{
    private const int ClientErrors = 400;
    private const int BodyBytesMax = 256 * 1024;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(RequestOutcome.PatienceSeconds);

    // A pool may still have a broken connection, and a circuit breaker may be open.
    private static readonly TimeSpan[] RetryPauses = [TimeSpan.FromSeconds(6), TimeSpan.FromSeconds(61)];

    /// <summary>Starts a copy of the request or of its partner, and calls the action in the execution context of its handler.</summary>
    public delegate Task<WebAnswer> Sender(RequestMessage? partner, Action enter, CancellationToken cancellation);

    public WebAnswer? LatestAnswer { get; private set; }

    /// <summary>Returns the result of the plan's trial; null after screening.</summary>
    public TrialResult? ExecutePlan()
    {
        if (run.Plan.Trial is { Kind: TrialKind.Simultaneous })
        {
            new SimultaneousCopies(run, owner => SendAsync(run.Plan.Trial, owner, CancellationToken.None)).Execute();
            return null;
        }

        background.Prepare();
        if (run.Plan.Trial is not { } trial)
        {
            new Screening(run, this, background).Execute();
            return null;
        }

        run.Trials.Add(Execute(trial));
        return run.Trials[^1];
    }

    public TrialResult Execute(RequestTrial trial)
    {
        run.Calls.Begin();
        run.Errors.Clear();
        if (run.Arm(trial) is { } fault)
        {
            return Inject(trial, fault);
        }

        bool isReversed = trial.Kind == TrialKind.PartnerFirst;
        RequestOutcome first = Complete(trial, isReversed ? CallOwners.Other : CallOwners.Request);
        bool hasSecond = trial.Kind != TrialKind.Once && Statuses.IsSuccess(first.Status);
        return new(trial, first) { Second = hasSecond ? Complete(trial, isReversed ? CallOwners.Request : CallOwners.Other) : null };
    }

    private static AnswerContent ContentOf(WebAnswer? answer) => new(
        answer?.Location, answer?.Body is [_, ..] body ? Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, BodyBytesMax)) : null);

    private TrialResult Inject(RequestTrial trial, ArmedFault fault)
    {
        using var cancellation = new CancellationTokenSource();
        long step = run.World.Scheduler.Steps;
        Task<WebAnswer> request = SendAsync(trial, CallOwners.Request, cancellation.Token);
        Task<WebAnswer>? other = null;
        if (trial.Kind is TrialKind.Overlap or TrialKind.Cancellation)
        {
            run.Wait(() => fault.HasStruck || request.IsCompleted, Patience);
            if (fault.HasStruck)
            {
                // A callback of the token may block until the held call has ended.
                Task meanwhile = trial.Kind == TrialKind.Cancellation ? cancellation.CancelAsync()
                    : other = SendAsync(trial, CallOwners.Other, CancellationToken.None);
                run.Wait(() => meanwhile.IsCompleted, RequestTrial.HoldTime);
                fault.Release();
            }

            run.Calls.Disarm();
        }

        int? otherStatus = other is null ? null : StatusOf(other);
        AnswerContent otherAnswer = other is null ? default : ContentOf(LatestAnswer);
        int status = StatusOf(request);
        if (trial.IsBackground)
        {
            run.Wait(() => fault.HasStruck, run.Settling);
            AwaitUnlocking();
        }

        RequestOutcome first = Observe(trial, status, otherStatus, step, earlierCalls: 0) with { OtherAnswer = otherAnswer };
        run.Calls.Disarm();
        bool isCancelled = cancellation.IsCancellationRequested && status != RequestOutcome.Hung;
        bool retries = fault.HasStruck && other is null && !first.HasHostStopped && (status >= ClientErrors || run.Plan.Retries);
        return new TrialResult(trial, isCancelled ? first with { Status = RequestOutcome.Cancelled } : first)
        {
            HasStruck = fault.HasStruck,
            Second = retries ? Complete(trial, CallOwners.Request, RetryPauses) : null,
        };
    }

    // A client of SQLite repeats a refused statement until its timeout, and only then throws.
    private void AwaitUnlocking()
    {
        if (Array.Exists(run.Calls.Calls, static call => call.Fault is not null && call.Protocol == CallProtocol.Sqlite))
        {
            run.Sleep(SqliteCalls.LockTime);
        }
    }

    /// <summary>Executes a request without a fault. After a server error, it pauses and repeats the request.</summary>
    private RequestOutcome Complete(RequestTrial trial, int owner, params ReadOnlySpan<TimeSpan> pauses)
    {
        run.Errors.Clear();
        (long step, int earlierCalls) = (run.World.Scheduler.Steps, run.Calls.Count);
        int status = StatusOf(SendAsync(trial, owner, CancellationToken.None));
        if (status < RequestOutcome.Threw || pauses.IsEmpty)
        {
            return Observe(trial, status, otherStatus: null, step, earlierCalls);
        }

        run.Sleep(pauses[0]);
        return Complete(trial, owner, pauses[1..]);
    }

    private Task<WebAnswer> SendAsync(RequestTrial trial, int owner, CancellationToken cancellation)
    {
        RequestMessage? partner = owner == CallOwners.Other && trial.Partner is { } index ? run.Plan.Partners[index] : null;
        return send(partner, () => run.Calls.Owner.Value = owner, cancellation);
    }

    private int StatusOf(Task<WebAnswer> request)
    {
#pragma warning disable VSTHRD002 // The task has completed.
        LatestAnswer = run.Wait(() => request.IsCompleted, Patience) ? request.Result : null;
#pragma warning restore VSTHRD002
        return LatestAnswer?.Status ?? RequestOutcome.Hung;
    }

    private RequestOutcome Observe(RequestTrial trial, int status, int? otherStatus, long step, int earlierCalls)
    {
        background.Await(trial);
        bool hasStopped = hostStopping.IsCancellationRequested;
        RequestOutcome outcome = run.Observe(status, step);
        RequestError?[] errors =
        [
            hasStopped ? run.Errors.OfHost() : null,
            status >= RequestOutcome.Threw ? run.Errors.Of(CallOwners.Request) : null,
            (otherStatus ?? status) >= RequestOutcome.Threw ? run.Errors.Of(CallOwners.Other) : null,
        ];
        return outcome with
        {
            Answer = ContentOf(LatestAnswer),
            IsAnonymous = LatestAnswer is { IsAnonymous: true },
            MayHaveNotified = run.Plan.IsHandler && ContentOf(LatestAnswer).Body == HandlerCall.Nothing
                && run.Errors.Of(CallOwners.Request) is not null,
            OtherStatus = otherStatus,
            HasHostStopped = hasStopped,
            Errors = [.. errors.OfType<RequestError>()],
            Calls = [.. outcome.Calls.Skip(earlierCalls)],
        };
    }
}
