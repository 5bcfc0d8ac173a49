using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>Consecutive seeds of a scenario and profile, limited by their number or by time.</summary>
internal sealed record Turn(string Scenario, string Profile, ulong FromSeed)
{
    public Variant Variant { get; init; } = Variant.Plain;

    public long? Seeds { get; init; }

    public TimeSpan? Time { get; init; }

    /// <summary>Whether it repeats a known failure, and so says nothing about how often that occurs.</summary>
    public bool IsRepetition { get; init; }
}
