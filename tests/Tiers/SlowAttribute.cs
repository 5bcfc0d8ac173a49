using Xunit.v3;

namespace SimGraph;

/// <summary>
/// Marks a test that the quick tier omits, because it is expensive or needs more than the SDK. Tiers.props says when it runs.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("tier", "slow")];
}
