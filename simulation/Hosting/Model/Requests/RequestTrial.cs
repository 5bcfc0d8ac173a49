using System.Text.Json.Serialization;
using SimGraph.Hosting.Model.Calls;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Model.Requests;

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
        TrialKind.Overlap or TrialKind.Cancellation => MachineFaultKind.Hold,
        TrialKind.Redelivery => MachineFaultKind.Redelivery,
        _ => field,
    };

    /// <summary>The <see cref="ObservedCall.Name"/> of the call; empty for a reference.</summary>
    public string Call { get; init; } = string.Empty;

    /// <summary>How many calls with this name precede it.</summary>
    public int Occurrence { get; init; }

    /// <summary>Whether the call belongs to the background work of the host, and not to the request.</summary>
    public bool IsBackground { get; init; }

    /// <summary>An index into <see cref="RequestPlan.Partners"/>.</summary>
    public int? Partner { get; init; }
}
