namespace SimGraph.InterceptionPatcher.Effects;

/// <summary>What a method and its callees may do with the analyzed object outside of locks, and what it returns.</summary>
internal sealed record MethodSummary(IReadOnlyCollection<MethodEffect> Effects, Value Result)
{
    public static MethodSummary None { get; } = new([], default);

    public bool Has(EffectKind kind) => Effects.Any(effect => effect.Kind == kind);
}
