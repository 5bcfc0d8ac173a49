namespace SimGraph.Simulation.Linearizability.Explanations;

/// <summary>An operation that is still part of an explanation.</summary>
/// <param name="Original">As it is in the history.</param>
/// <param name="Now">With what it still claims.</param>
internal sealed record Kept<TAction>(Operation<TAction> Original, Operation<TAction> Now)
{
    /// <summary>The begin of an operation that may take effect at any time.</summary>
    private const long AnyTime = long.MinValue;

    public bool IsAnyTime => Now.CalledAt == AnyTime;

    /// <summary>The same operation, which claims nothing but what was asked.</summary>
    public Kept<TAction> AtAnyTime(TAction asked) =>
        this with { Now = Now with { Action = asked, CalledAt = AnyTime, ReturnedAt = Operation<TAction>.Never } };
}
