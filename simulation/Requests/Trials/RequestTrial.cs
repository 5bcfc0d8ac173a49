using System.Text.Json.Serialization;
using SimGraph.Hosting.Requests.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>One execution of a request, with at most one fault. Unlike a position, the name of a call survives new connections.</summary>
internal sealed record RequestTrial([property: JsonIgnore] TrialKind Kind)
{
    public static readonly TimeSpan HoldTime = CallFault.Of(MachineFaultKind.Hold).Duration;

    /// <summary>Creates the trial that injects a fault of a call by itself.</summary>
    public RequestTrial(MachineFaultKind fault)
        : this(fault.ToString())
    {
    }

    /// <exception cref="NotSupportedException">No trial has this <see cref="Name"/>.</exception>
    [JsonConstructor]
    private RequestTrial(string name)
        : this(Enum.TryParse(name, out TrialKind kind) ? kind : TrialKind.Failure) =>
        Fault = Kind == TrialKind.Failure ? CallFault.Of(FaultNames.Parse(name ?? "null")).Kind : null;

    /// <summary>How a recording names the trial: a failure by its fault, and any other by its kind.</summary>
    [JsonPropertyName(nameof(Kind))]
    public string Name => Kind == TrialKind.Failure ? $"{Fault}" : $"{Kind}";

    /// <summary>What strikes the call; null for a reference.</summary>
    [JsonIgnore]
    public MachineFaultKind? Fault => Kind switch
    {
        TrialKind.Overlap or TrialKind.Cancellation or TrialKind.Delay or TrialKind.Timeout => MachineFaultKind.Hold,
        TrialKind.Restart or TrialKind.Crash => MachineFaultKind.Hold,
        TrialKind.Redelivery => MachineFaultKind.Redelivery,
        _ => field,
    };

    /// <summary>
    /// The <see cref="ObservedCall.Name"/> of the call; empty for a reference. Without one, a host is replaced right after the answer, or
    /// after the background work if that is meant.
    /// </summary>
    public string Call { get; init; } = string.Empty;

    /// <summary>How many calls with this name precede it.</summary>
    public int Occurrence { get; init; }

    /// <summary>Whether the call belongs to the background work of the host, and not to the request.</summary>
    public bool IsBackground { get; init; }

    /// <summary>An index into <see cref="RequestPlan.Partners"/>.</summary>
    public int? Partner { get; init; }

    /// <summary>The part of the call that is held.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public CallPart Part { get; init; }

    /// <summary>Whether a second host runs while the call is held. It receives the other request of an overlap.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasReplica { get; init; }

    /// <summary>Whether a second copy is answered while the call is held, so that its work waits in a queue.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasBacklog { get; init; }

    /// <summary>
    /// Whether the request fills a cache, and is sent again after its partner has changed the data. A failure then strikes the partner.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ChecksCache { get; init; }

    /// <summary>The first trial with a new host. It shows whether the factory of the test allows the others.</summary>
    internal static RequestTrial IdleRestart => new(TrialKind.Restart) { IsBackground = true };

    internal bool ReplacesHost => Kind is TrialKind.Restart or TrialKind.Crash;

    internal bool StartsHost => ReplacesHost || HasReplica || ChecksCache;
}
