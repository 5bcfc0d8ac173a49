namespace SimGraph.Runtime.Probes;

/// <summary>Declares that unsynchronized accesses to a field, or in a member, are harmless. The race detector skips them.</summary>
[AttributeUsage(AttributeTargets.Field | AttributeTargets.Property | AttributeTargets.Method)]
internal sealed class BenignRaceAttribute(string reason) : Attribute
{
    public string Reason { get; } = reason;
}
