namespace SimGraph.Tests.Guidance;

public sealed record StairPlan
{
    public int Height { get; init; } = 100;

    public IReadOnlyList<Climb> Climbs { get; init; } = [];
}
