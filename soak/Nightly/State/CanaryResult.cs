namespace SimGraph.Soak.Nightly.State;

/// <summary>What became of the planted defect of a session, which is invalid unless it was found.</summary>
internal sealed record CanaryResult(bool IsFound, string Description);
