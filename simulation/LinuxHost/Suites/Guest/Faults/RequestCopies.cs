using SimGraph.Hosting.Contracts;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Hosting.Suites.Guest.Hosts;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>Sends copies of a held request, and observes their outcomes. Its methods block the calling thread.</summary>
internal sealed class RequestCopies(ObservedProcess process, HeldRequest held, RequestCopies.Sender send, CancellationToken hostStopping)
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(RequestOutcome.TimeoutSeconds);

    // A pool may still have a broken connection, and a circuit breaker may be open.
    private static readonly TimeSpan[] RetryPauses = [TimeSpan.FromSeconds(6), TimeSpan.FromSeconds(61)];

    /// <summary>
    /// Starts a copy of the request or of its partner, and calls the action in the execution context of its handler. Without a host, it
    /// uses that of the test.
    /// </summary>
    public delegate Task<WebAnswer> Sender(WebHostParts? host, RequestMessage? partner, Action enter, CancellationToken cancellation);

    public Deployment Hosts { get; } = new(process, held.Gaps, process.Hosts.Find(hostStopping) ?? process.Hosts.Add());

    /// <summary>The held request; null unless it is one of HTTP.</summary>
    public RequestMessage? Original { get => field is null ? null : field with { Route = held.Plan.Route }; init; }

    /// <summary>Counts the trials and references.</summary>
    public int Execution { get; set; }

    public WebAnswer? LatestAnswer { get; private set; }

    public bool HasHostStopped => (Hosts.Current.Parts?.Stopping ?? hostStopping).IsCancellationRequested;

    public static AnswerContent ContentOf(WebAnswer? answer)
    {
        string? messages = answer is { Notes: [_, ..] notes } ? Caller.Unsimulated(() => new PageNotes(notes).Messages) : null;
        return AnswerContent.Of(answer?.Location, answer?.Body ?? [], messages);
    }

    public RequestOutcome Retry(RequestTrial trial, int owner) => Complete(trial, owner, RetryPauses);

    /// <summary>Executes a request without a fault. After a server error, it pauses and repeats the request.</summary>
    public RequestOutcome Complete(RequestTrial trial, int owner, params ReadOnlySpan<TimeSpan> pauses)
    {
        process.Errors.Clear();
        (long step, int earlierCalls) = (process.World.Scheduler.Steps, process.Calls.Count);
        int status = StatusOf(SendAsync(trial, owner, CancellationToken.None));
        if (status < RequestOutcome.Threw || pauses.IsEmpty)
        {
            return Observe(trial, status, otherStatus: null, step, earlierCalls);
        }

        process.Sleep(pauses[0]);
        return Complete(trial, owner, pauses[1..]);
    }

    /// <summary>Sends a copy without a fault, and returns its status without observing its effect.</summary>
    /// <param name="copy">Null for a plain copy.</param>
    public int SendCopy(RequestMessage? copy = null) =>
        StatusOf(SendAsync(copy, Hosts.Current, CallOwners.Request, CancellationToken.None));

    public Task<WebAnswer> SendAsync(RequestTrial trial, int owner, CancellationToken cancellation)
    {
        RequestMessage? message = trial.Partner is { } index
            ? Caller.Unsimulated(() => PairMessages.Of(owner, Original!, held.Plan.Partners[index], held.Test, Execution))
            : null;
        if (trial.FurtherRequest == FurtherRequest.PartnerReads && message is { Role: PartnerRole.OtherUser })
        {
            // Only the user differs, so that no parameter can explain another answer.
            message = message with { Url = Original!.Url };
        }

        ApplicationHost host = owner == CallOwners.Other && trial.UsesReplica ? Hosts.Replica ?? Hosts.Current : Hosts.Current;
        return SendAsync(message, host, owner, cancellation);
    }

    public int StatusOf(Task<WebAnswer> request)
    {
#pragma warning disable VSTHRD002 // The task has completed.
        LatestAnswer = process.Wait(() => request.IsCompleted, TimeLimit) ? request.Result : null;
#pragma warning restore VSTHRD002
        return LatestAnswer?.Status ?? RequestOutcome.Hung;
    }

    /// <summary>Returns the status of a copy whose host has ended.</summary>
    public int Drop()
    {
        LatestAnswer = null;
        return RequestOutcome.Dropped;
    }

    public RequestOutcome Observe(RequestTrial trial, int status, int? otherStatus, long step, int earlierCalls)
    {
        long answerStep = process.World.Scheduler.Steps;
        held.Background.Await(trial);
        bool hasStopped = HasHostStopped;
        RequestOutcome outcome = held.Observe(status, step);
        RequestError?[] errors =
        [
            hasStopped ? process.Errors.OfHost() : null,
            status >= RequestOutcome.Threw ? process.Errors.Of(CallOwners.Request) : null,
            (otherStatus ?? status) >= RequestOutcome.Threw ? process.Errors.Of(CallOwners.Other) : null,
        ];
        return outcome with
        {
            Answer = ContentOf(LatestAnswer),
            IsAnonymous = LatestAnswer is { IsAnonymous: true },
            MayHaveNotified = held.Plan.IsHandler && ContentOf(LatestAnswer).Body == HandlerCall.Nothing
                && process.Errors.Of(CallOwners.Request) is not null,
            AnswerStep = answerStep,
            OtherStatus = otherStatus,
            HasHostStopped = hasStopped,
            Errors = [.. errors.OfType<RequestError>()],
            LateErrors = Statuses.IsSuccess(status) ? process.Errors.AfterAnswer() : [],
            Calls = [.. outcome.Calls.Skip(earlierCalls)],
        };
    }

    private Task<WebAnswer> SendAsync(RequestMessage? message, ApplicationHost host, int owner, CancellationToken cancellation)
    {
        string? url = (message ?? Original)?.Url;
        held.Urls = owner == CallOwners.Other ? held.Urls with { Other = url } : held.Urls with { Request = url };
        Task<WebAnswer>? answer = null;
        process.Errors.AddRequest(() => answer is { IsCompleted: true });
        return answer = send(host == Hosts.Original ? null : host.Parts, message, Enter, cancellation);

        void Enter() => (process.Calls.Owner.Value, process.Calls.Host.Value) = (owner, host.Life);
    }
}
