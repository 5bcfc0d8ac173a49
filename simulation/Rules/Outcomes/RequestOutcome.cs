using SimGraph.Rules.Calls;
using SimGraph.Rules.Rows;

namespace SimGraph.Rules.Outcomes;

/// <summary>The answer to a request, and the committed state after the background work that follows it.</summary>
/// <param name="Status">The HTTP status. A direct request has <see cref="Returned"/> or <see cref="Threw"/>.</param>
internal sealed record RequestOutcome(int Status)
{
    /// <summary>The status of a request that has no answer after <see cref="TimeoutSeconds"/>.</summary>
    public const int Hung = 0;

    /// <summary>A method that returns may still report a failure in its result.</summary>
    public const int Returned = 200;

    /// <summary>The status of every request that its client has cancelled.</summary>
    public const int Cancelled = 499;

    /// <summary>The status of a handler that throws on purpose.</summary>
    public const int Refused = 409;

    public const int Threw = 500;

    /// <summary>The status of a request whose host has ended, as a proxy reports it.</summary>
    public const int Dropped = 502;

    /// <summary>Longer than the default timeouts of database clients and of <see cref="HttpClient"/>.</summary>
    public const int TimeoutSeconds = 110;

    /// <summary>The status of the other request of an overlap.</summary>
    public int? OtherStatus { get; init; }

    public AnswerContent Answer { get; init; }

    public AnswerContent OtherAnswer { get; init; }

    /// <summary>The application's date and time at the end, in ticks of UTC.</summary>
    public long ClockTicks { get; init; }

    /// <summary>Whether the test has called a message handler without the mediator or the decorators that may surround it.</summary>
    public bool SkipsPipeline { get; init; }

    /// <summary>A type that the test fakes, and whose use by the request looks like that of a lock or a transaction.</summary>
    public string? FakedGuard { get; init; }

    /// <summary>The middleware that begins a transaction in production, if the test calls a handler without it.</summary>
    public string? SkippedTransaction { get; init; }

    /// <summary>Whether a handler without a result has caught an exception, which it may report through another object.</summary>
    public bool MayHaveNotified { get; init; }

    /// <summary>Whether the application authenticates its users, and this request has none.</summary>
    public bool IsAnonymous { get; init; }

    public bool HasHostStopped { get; init; }

    /// <summary>The exceptions that have left the handlers, or have stopped the host.</summary>
    public IReadOnlyList<RequestError> Errors { get; init; } = [];

    /// <summary>The invalid uses and programming errors that have reached the application's code after a successful answer.</summary>
    public IReadOnlyList<RequestError> LateErrors { get; init; } = [];

    /// <summary>Whether code of the application has run that the request has not awaited. Only the first execution has it.</summary>
    public bool HasUnawaitedWork { get; init; }

    /// <summary>The names of the calls that the host repeats even without a request.</summary>
    public IReadOnlyList<string> Polls { get; init; } = [];

    /// <summary>The calls in their order, with the owners in <see cref="CallOwners"/>.</summary>
    public IReadOnlyList<ObservedCall> Calls { get; init; } = [];

    /// <summary>The changes since the beginning of the trial.</summary>
    public IReadOnlyList<RowChange> Rows { get; init; } = [];

    /// <summary>The messages and HTTP calls that may have changed another server, once for each idempotency key.</summary>
    public IReadOnlyList<ObservedCall> Effects { get; init; } = [];

    /// <summary>The latest access tokens that the application has received, also before this request.</summary>
    public IReadOnlyList<OAuthToken> Tokens { get; init; } = [];

    /// <summary>The step at which the request began.</summary>
    public long Step { get; init; }

    /// <summary>The step at which it was answered.</summary>
    public long AnswerStep { get; init; } = long.MaxValue;

    /// <summary>A faked type that the request has called, and that may stand for a durable queue.</summary>
    public string? Fake { get; init; }

    /// <summary>Whether a request has no answer, or the host has stopped.</summary>
    public bool IsFatal => HasHostStopped || Status == Hung || OtherStatus == Hung;

    /// <summary>Whether it has changed a row or another server.</summary>
    public bool HasEffect => Rows.Count + Effects.Count > 0;

    /// <summary>See <see cref="ObservedCall.LacksGuard"/>.</summary>
    public bool LacksGuard => Calls.Any(static call => call.LacksGuard);

    /// <summary>The call that has got the fault of its trial.</summary>
    public ObservedCall? FaultedCall => Calls.FirstOrDefault(static call => call.Fault is not null);

    public bool HasUnknownRows => Rows.Any(static row => row.Kind == RowChangeKind.Unknown);

    /// <param name="owner">One of the <see cref="CallOwners"/>.</param>
    public ObservedCall[] CallsOf(int owner) => [.. Calls.Where(call => call.Owner == owner)];

    /// <summary>Returns the whole minutes since an earlier outcome.</summary>
    public int MinutesSince(RequestOutcome earlier) => (int)((ClockTicks - earlier.ClockTicks) / TimeSpan.TicksPerMinute);

    public bool HasCall(string name) => Calls.Any(call => call.Name == name);
}
