using System.Text.Json.Serialization;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>One execution of a request: a <see cref="TrialKind"/>, and the call at which it is tried.</summary>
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

    /// <summary>The second request, as an index into <see cref="RequestPlan.Partners"/>; null for a second copy.</summary>
    public int? Partner { get; init; }

    /// <summary>The part of the call that is held. Only a call whose answer can be lost has an answer that can be held.</summary>
    public CallPart Part { get; init; }

    /// <summary>
    /// Whether requests without faults follow, which alone are then judged. One fault can lose its own job and also end the worker, and
    /// these two defects have different repairs. So screening reports a standstill as a second trial, which has this value.
    /// </summary>
    public FurtherRequest FurtherRequest { get; init; }

    /// <summary>Whether it is tried for only one of the routes that share its background work.</summary>
    public bool IsShared => IsBackground && Kind.IsSharedByRoutes;
}
