using Xunit;
using Xunit.v3;

namespace SimGraph;

/// <summary>Moves an expensive test from the check of a commit to the nightly job. A cheaper test of its feature must stay.</summary>
/// <param name="part">The part of .ci/parts/nightly.sh that runs the test.</param>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class NightlyAttribute(string part) : Attribute, ITraitAttribute
{
    /// <summary>Marks a row of <c>InlineData</c>, as in <c>Traits = [NightlyAttribute.Trait, "commands"]</c>.</summary>
    public const string Trait = "nightly";

    public string Part { get; } = part;

    /// <summary>Marks a row of <c>MemberData</c>.</summary>
    public static TRow MarkIf<TRow>(bool isNightly, string part, TRow row)
        where TRow : TheoryDataRowBase
    {
        if (isNightly)
        {
            row.Traits[Trait] = [part];
        }

        return row;
    }

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, Part)];
}
