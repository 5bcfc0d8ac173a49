using Xunit;
using Xunit.v3;

namespace SimGraph;

/// <summary>
/// Marks a test that the quick tier omits, because it is expensive or needs more than the SDK. Tiers.props says when it runs.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    private const string Trait = "tier", Value = "slow";

    /// <summary>Marks a single row of a theory.</summary>
    public static TRow MarkIf<TRow>(bool isSlow, TRow row)
        where TRow : TheoryDataRowBase
    {
        if (isSlow)
        {
            row.Traits[Trait] = [Value];
        }

        return row;
    }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, Value)];
}
