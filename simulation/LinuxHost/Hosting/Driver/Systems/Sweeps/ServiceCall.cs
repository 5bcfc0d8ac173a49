using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting.Driver.Systems.Sweeps;

/// <summary>What a fault needs in order to hit a listed call in another run of the same seed.</summary>
/// <param name="Call">The call.</param>
/// <param name="Shape">Equal for the calls between the same services that differ only in their values.</param>
/// <param name="Marker">A text that it contains; null if it is encrypted or compressed.</param>
/// <param name="Earlier">The earlier calls between the two machines that have the marker.</param>
internal sealed record ServiceCall(ListedCall Call, string Shape, string? Marker, IEnumerable<ListedCall> Earlier)
{
    /// <summary>Whether a fault still hits it after other faults have added retries of earlier calls.</summary>
    public bool IsUnique { get; } = Marker is not null && !Earlier.Any();

    /// <summary>Returns a fault of the call, or of its client at that moment.</summary>
    public HostedFault Aim(MachineFaultKind kind, TimeSpan duration) => new(kind, Call.Client, duration)
    {
        Event = CallEvent.Name,
        Other = Call.Server,
        Containing = Marker,
        Skip = Earlier.Count(call => !FaultKinds.IsOfCall(kind) || call.Faults.Contains(kind)),
    };
}
