using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// Everything has been written, but with other values, which may be just as right. For example, a retry has chosen another warehouse, or a
/// resumed job ends as "done after retry".
/// </summary>
/// <remarks>An amount that differs is never such a value.</remarks>
internal sealed class ValidAlternative : Doubt
{
    public override string Name => "valid-alternative";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        if (breach.Harm == Harm.Conflict)
        {
            OverlapEvidence overlap = evidence.Overlap!;
            bool hasSamePlaces = overlap.Surplus.Beyond(overlap.Missing).Plus(overlap.Missing.Beyond(overlap.Surplus)).IsEmpty;
            return hasSamePlaces && overlap.HasOnlyNovelSurplus;
        }

        if (breach.Harm != Harm.Loss)
        {
            return false;
        }

        return EndsInOtherState(evidence) || OnlyValuesDiffer(breach, evidence);
    }

    public override string Condition(Breach breach, Evidence evidence) =>
        evidence.Trial.IsResumed ? "this later state is a valid end of the work" : "both values are valid";

    // If the rows say that the resumed job is done, and yet a change is missing, no other state explains that.
    private static bool EndsInOtherState(Evidence evidence)
    {
        FaultEvidence fault = evidence.Fault!;
        bool looksDone = !fault.Regular.IsEmpty && fault.Unusual.Plus(fault.HandlerWrites).IsEmpty;
        return evidence.Trial.IsResumed && !looksDone;
    }

    private static bool OnlyValuesDiffer(Breach breach, Evidence evidence)
    {
        FaultEvidence fault = evidence.Fault!;
        if (fault.DeletesRow || fault.Lost.Has(evidence.Expected.IsAmount))
        {
            return false;
        }

        // A job that stays "running" has another value too, but only because its worker has dropped it.
        bool hasValueForEachPlace = fault.Lost.Beyond(fault.Unusual).IsEmpty;
        return hasValueForEachPlace && !Workers.HaveAbandoned(evidence, breach.Difference.Tables);
    }
}
