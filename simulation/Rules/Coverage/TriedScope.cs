namespace SimGraph.Rules.Coverage;

/// <summary>One phrase of what the trials of a route have covered.</summary>
/// <param name="Aspect">One of the <see cref="Aspects"/>.</param>
/// <param name="Text">Such as "its copy".</param>
internal sealed record TriedScope(string Aspect, string Text)
{
    public const string States = "States", Actors = "Actors", Orders = "Orders";

    public static IReadOnlyList<string> Aspects => [States, Actors, Orders];

    /// <summary>This holds only if no limit or obstacle has left trials out.</summary>
    public static TriedScope AllOrders => new(Orders, "all orders of two actors with up to two switches");

    public static TriedScope SomeOrders => new(Orders, "some orders of two actors");
}
