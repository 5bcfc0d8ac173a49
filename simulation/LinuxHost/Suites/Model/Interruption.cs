using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>A place at which a thread of a test loses its processor.</summary>
/// <param name="Point">The number of the point: a hash of its thread or work item, and of its position there.</param>
/// <param name="Stall">For how long; zero for a switch that takes no time.</param>
internal sealed record Interruption(long Point, TimeSpan Stall)
{
    /// <summary>For a preemption: which of the other ready threads runs next, from 0 for the one that has waited longest.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Rival { get; init; }

    public override string ToString() => Stall > TimeSpan.Zero
        ? FormattableString.Invariant($"a stall of {Stall.TotalMilliseconds:0.###} ms at point {Point:x}")
        : FormattableString.Invariant($"a thread switch at point {Point:x}");
}
