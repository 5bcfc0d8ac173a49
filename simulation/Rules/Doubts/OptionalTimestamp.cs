using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Effects;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A time may only be informative. For example, a sign-in succeeds although it could not store the time of the last sign-in.
/// </summary>
/// <remarks>
/// That does not hold if a statement of the request asks whether the column is null, as it does for the time at which a token was revoked.
/// </remarks>
internal sealed class OptionalTimestamp : DoubtAboutChanges
{
    public override string Name => "optional-timestamp";

    public override bool Excuses(EffectPart change, Breach breach, Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        bool hasOtherPurpose = expected.Once.HasData || expected.Answers.IssuesValue;
        if (!change.IsTimestamp || !hasOtherPurpose)
        {
            return false;
        }

        return !expected.Alone.Calls.Any(call => TableNames.IsTested(change.Cells[0].Name, call));
    }

    protected override string Condition(Effect excused, Breach breach) => $"no decision depends on the time in {NamesOf(excused)}";
}
