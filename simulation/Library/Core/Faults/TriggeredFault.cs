using System.Globalization;
using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Faults;

/// <summary>A fault that waits for an event, and hits the machine on which it occurs before anything else happens.</summary>
/// <typeparam name="TKind">The kinds of faults of a scenario.</typeparam>
/// <param name="From">The time from which events count, relative to the start of the run.</param>
/// <param name="Event">The name of a probe, a kind of event as the event log prints it, such as <c>flush</c>, or a site.</param>
/// <param name="Skip">The number of occurrences to ignore before the fault is triggered.</param>
/// <param name="Machine">The one-based number of the machine whose events count; 0 for all.</param>
/// <param name="Kind">The kind of fault.</param>
/// <param name="Argument">An argument that depends on the kind, such as the other end of a link.</param>
/// <param name="Duration">How long the fault lasts.</param>
public sealed record TriggeredFault<TKind>(TimeSpan From, string Event, int Skip, int Machine, TKind Kind, int Argument, TimeSpan Duration)
    where TKind : struct, Enum
{
    /// <summary>The task or scope that <see cref="MachineFaultKind.Starve"/> holds back; null lets the argument select it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Task { get; init; }

    /// <inheritdoc/>
    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Kind}({Task ?? (object)Argument}) for {Duration.TotalSeconds:0.000}s at '{Event}' number {Skip + 1} "
            + $"of {(Machine == 0 ? "any machine" : $"machine {Machine}")} after {From.TotalSeconds:0.000}s");
}
