using System.Text.Json.Serialization;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Simulation.Faults;

namespace SimGraph.Rules.Trials;

// A trial is composed of four independent parts:
//
//   state    State
//   actors   the request and its workers; a second request (Partner); a second host (UsesReplica)
//   order    who begins (IsOfPartner), the call at which it is held (Call), for how long (Hold), and the SecondSwitch
//   fault    the Kind says what happens at that call: a failure, the end of the host, or just the turn of the second actor
//
// A FurtherRequest may follow any such trial, and is then judged in its place. For example, a stale cache entry is an overlap with a
// partner that writes, after which the request reads again.
//
// A class for each combination of the parts would find only the bugs for which it was written. Not all combinations are tried, because a
// failed call has the same effect in a special state, such as the last item in stock, as in any other. Each executed order yields the next
// by dynamic partial-order reduction, since a list made in advance would miss the calls that a request makes only when it overlaps with
// another.
//
// A call is not held beyond its caller's timeout, because that is a different fault. The duration of a lease is not read from its row,
// because many applications store only its beginning.
/// <summary>One execution of a request.</summary>
[JsonConverter(typeof(RequestTrialJson))]
internal sealed record RequestTrial
{
    // A trial travels between processes field by field, so it keeps only the name of its kind.
    private readonly string _kind;

    public RequestTrial(TrialKind kind) => _kind = kind.Name;

    /// <summary>Creates the trial that injects a fault of a call by itself.</summary>
    public RequestTrial(MachineFaultKind fault) => _kind = CallFault.Of(fault).Kind.ToString();

    /// <summary>How long a call is held while another request runs.</summary>
    public static TimeSpan HoldTime { get; } = CallFault.Of(MachineFaultKind.Hold).Duration;

    /// <summary>The first trial with a new host. It shows whether the factory of the test allows the others.</summary>
    public static RequestTrial IdleRestart => new(new RestartTrial()) { IsBackground = true };

    public TrialKind Kind => TrialKinds.Named(_kind);

    /// <summary>
    /// The <see cref="ObservedCall.Name"/> of the call. Unlike a position, it survives new connections. If it is empty, the trial acts
    /// after the answer, or after the background work if <see cref="IsBackground"/> is set.
    /// </summary>
    public string Call { get; init; } = string.Empty;

    /// <summary>How many calls with this name precede it.</summary>
    public int Occurrence { get; init; }

    /// <summary>Whether the call belongs to the background work of the host, and not to the request.</summary>
    public bool IsBackground { get; init; }

    /// <summary>
    /// For a trial that <see cref="IsShared"/>: the user's methods that make the call. Two jobs may send the same statement, and handle
    /// its failure differently, so the trial of one does not stand for the other. A replay does not need it.
    /// </summary>
    public string? Sender { get; init; }

    /// <summary>The second request, as an index into <see cref="RequestPlan.Partners"/>; null for a second copy.</summary>
    public int? Partner { get; init; }

    /// <summary>The part of the call that is held. Only a call whose answer can be lost has an answer that can be held.</summary>
    public CallPart Part { get; init; }

    /// <summary>
    /// Whether requests without faults follow the trial; only those are then judged. One fault can lose its own job and also end the
    /// worker, and these two defects have different repairs. So screening reports the ended worker as a second trial, which has this value.
    /// </summary>
    public FurtherRequest FurtherRequest { get; init; }

    /// <summary>Null for the state that the test has left.</summary>
    public TrialState? State { get; init; }

    /// <summary>Whether the call belongs to the partner. Unless that call fails, the partner also begins.</summary>
    public bool IsOfPartner { get; init; }

    /// <summary>The call at which the second actor is held in turn, while the first one finishes; null if it runs to its end.</summary>
    public CallPosition? SecondSwitch { get; init; }

    public LongHold Hold { get; init; }

    /// <summary>The timeout that a long hold must stay below, if the application has shown a shorter one than the default.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether a second host receives the second request. Without such a request, it starts while the call is held.</summary>
    public bool UsesReplica { get; init; }

    /// <summary>Whether the answer of its further request is judged, and not the work of that request.</summary>
    public bool EndsWithRead => FurtherRequest is FurtherRequest.RequestReads or FurtherRequest.PartnerReads;

    /// <summary>Whether its actors are a reader and a writer of the same rows.</summary>
    public bool HasWriter => FurtherRequest == FurtherRequest.RequestReads;

    /// <summary>Which of the <see cref="CallOwners"/> makes the call.</summary>
    public int Owner => IsBackground ? CallOwners.Background : IsOfPartner ? CallOwners.Other : CallOwners.Request;

    /// <summary>The owner of the actor that runs while the call is held. During a delay, that is a worker or a new host.</summary>
    public int SecondOwner => Kind is DelayTrial ? CallOwners.Background : IsOfPartner ? CallOwners.Request : CallOwners.Other;

    /// <summary>Whether exactly two actors take turns between their calls, and nothing else happens.</summary>
    public bool IsOrder => Part == CallPart.Request && (FurtherRequest == FurtherRequest.None || EndsWithRead) && Kind switch
    {
        OverlapTrial => Hold == LongHold.None,
        DelayTrial when UsesReplica => Hold == LongHold.None,
        DelayTrial => Hold == LongHold.Period && !IsBackground,
        _ => false,
    };

    /// <summary>Whether its actors are two requests on the same host.</summary>
    public bool HasTwoLocalRequests => this is { Kind: OverlapTrial, IsBackground: false, UsesReplica: false } && !IsOfTwoStarts;

    /// <summary>Whether its actors are two hosts that start.</summary>
    public bool IsOfTwoStarts => State?.Kind == StateKind.BeforeStart;

    /// <summary>Whether it may start a host. That is expensive, and not every test's factory allows it.</summary>
    public bool StartsHost => Kind.ReplacesHost || UsesReplica || EndsWithRead;

    /// <summary>Whether it only reaches its state, and sends the request there.</summary>
    public bool SeeksState => this is { Kind: UndisturbedTrial, State: not null };

    /// <summary>Whether it may follow from the result of another trial, so that a new screening may not list it.</summary>
    public bool IsDerived => SecondSwitch is not null || Hold == LongHold.Lease || IsDerivedOrder;

    // Only the orders that hold the test's request for a second request on the same host are always listed in advance.
    private bool IsDerivedOrder => IsOrder && (IsOfPartner || !HasTwoLocalRequests);

    /// <summary>Whether a later request of the test is sent first.</summary>
    public bool IsSwap => this is { Kind: UndisturbedTrial, IsOfPartner: true };

    /// <summary>Whether it is tried for only one of the routes that share its background work.</summary>
    public bool IsShared => IsBackground && Kind.IsSharedByRoutes && !StartsHost;
}
