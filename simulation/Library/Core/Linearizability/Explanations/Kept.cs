namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>An operation that is still part of an explanation.</summary>
/// <param name="Original">The operation as it appears in the history.</param>
/// <param name="Now">The operation with only the constraints that remain.</param>
internal sealed record Kept<TAction>(Operation<TAction> Original, Operation<TAction> Now)
{
    /// <summary>The call time of an operation that may take effect at any time.</summary>
    private const long AnyTime = long.MinValue;

    public bool IsAnyTime => Now.CalledAt == AnyTime;

    /// <summary>Returns the operation reduced to its request, without timing or response.</summary>
    public Kept<TAction> AtAnyTime(TAction asked) =>
        this with { Now = Now with { Action = asked, CalledAt = AnyTime, ReturnedAt = Operation<TAction>.Never } };
}
