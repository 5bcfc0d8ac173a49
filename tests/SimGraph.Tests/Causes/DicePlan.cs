namespace SimGraph.Tests.Causes;

/// <summary>The number of sides of each die, in the order in which the dice are thrown.</summary>
public sealed record DicePlan
{
    public IReadOnlyList<int> Dice { get; init; } = [];
}
