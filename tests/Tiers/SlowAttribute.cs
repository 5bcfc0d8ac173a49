using Xunit;
using Xunit.v3;

namespace SimGraph;

/// <summary>
/// Marks a test that <c>dotnet test</c> runs only with <c>SIMGRAPH_TESTS=all</c>, because it is expensive or needs more than the SDK.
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

    public static bool IsAmong(IReadOnlyDictionary<string, IReadOnlyCollection<string>> traits) =>
        traits.TryGetValue(Trait, out IReadOnlyCollection<string>? values) && values.Contains(Value);

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, Value)];
}
