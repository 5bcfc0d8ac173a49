using System.Text.Json.Serialization;

namespace SimGraph.Rules.Stops.Evidence;

/// <summary>What happens to the other ends of an object's connections shortly before its stop. Recordings store the names.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PeerFault>))]
internal enum PeerFault
{
    None,

    /// <summary>The peer closes the connections, and new ones are refused until the stop has returned.</summary>
    Gone,

    /// <summary>Nothing arrives any more, as if the peer's process were frozen.</summary>
    Silent,
}
