using System.Text.Json.Serialization;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Viewer.Suites;

/// <summary>A row of a sequence diagram: an arrow between two lanes, a note on one, or a band across all.</summary>
internal sealed record SequenceStep(string Text, SequenceStep.Lane? From = null, SequenceStep.Lane? To = null)
{
    /// <summary>Lanes appear in this order.</summary>
    internal enum LaneRole
    {
        Client,
        Host,
        Replica,
        Thread,
        Server,
    }

    /// <summary>The text of the arrow back; null if there is none.</summary>
    public string? Answer { get; init; }

    public bool IsAnswer { get; init; }

    public bool IsFault { get; init; }

    /// <summary>Whether its last arrow reports a failure.</summary>
    public bool IsError { get; init; }

    /// <summary>Whether its last arrow never arrives.</summary>
    public bool IsLost { get; init; }

    /// <summary>Such as <c>Db.cs:20 ← Transfers.cs:14</c>.</summary>
    public string? Place { get; init; }

    /// <summary>The frames of <see cref="Place"/>; null if only that text is known.</summary>
    [JsonIgnore]
    public IReadOnlyList<SourceFrame>? Frames { get; init; }

    /// <summary>The tooltip of <see cref="Place"/>, with one frame on each line.</summary>
    [JsonPropertyName("frames")]
    public string? Tooltip => Frames is null ? null : string.Join('\n', Frames);

    internal sealed record Lane(string Name, LaneRole Role);
}
