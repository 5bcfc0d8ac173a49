using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A request may be meant to process one batch, as <c>POST /reminders/send</c> does for the oldest hundred.
/// </summary>
internal sealed class OneBatch : Doubt
{
    public override string Name => "one-batch";

    public override bool AppliesTo(Breach breach, Evidence evidence) =>
        evidence.State?.Kind == StateKind.ManyRows && IsSingleQuery(evidence);

    public override string Condition(Breach breach, Evidence evidence) =>
        $"one request is meant to process at most {evidence.State!.Count} rows";

    /// <summary>Whether no second page was asked for. A worker may repeat the same page, as one does that marks the top ten.</summary>
    public static bool IsSingleQuery(Evidence evidence) => !evidence.Trial.First.Calls
        .Where(call => SqlText.LimitOf(call.Text) == evidence.State!.Count && TableNames.IsRead(evidence.State.Table!, call))
        .SkipWhile(static call => call.HasNoRows).DistinctBy(static call => (call.Text, call.Answer)).Skip(1).Any();
}
