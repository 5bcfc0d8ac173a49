using SimGraph.Hosting.Requests.Calls;

namespace SimGraph.Hosting.Requests.Trials;

/// <summary>
/// A second request runs between two calls of the first. For example, both read 100 free seats before either writes 99. The second
/// request is a copy, or a request of another route that changes the same rows.
/// </summary>
internal class OverlapTrial : HeldCallTrial
{
    public override string Name => "Overlap";

    public override bool NeedsOpenRequest => true;

    public override IEnumerable<RequestTrial> Select(TrialSelection selection)
    {
        // Without its unique indexes and transactions, a fake database would show conflicts that the real one prevents.
        if (!selection.Usual.HasEffect || selection.Usual.LacksGuard)
        {
            return [];
        }

        List<RequestTrial> withCopy = selection.AtCalls(this, selection.IsAwaited);

        // A single statement can read and write too, so the second request also runs between its execution and its commit.
        IEnumerable<RequestTrial> beforeCommit = selection.AtCalls(this, call => call.HasImplicitCommit && selection.IsAwaited(call))
            .Select(static trial => trial with { Part = CallPart.Commit });
        IEnumerable<RequestTrial> withPartners =
            from partner in selection.Partners from trial in withCopy select trial with { Partner = partner };
        return [.. withCopy, .. beforeCommit, .. withPartners];
    }

    public override void Disturb(IHeldCall held) => held.SendSecondRequest();

    public override string Condition(ObservedCall? call, string? partner) =>
        partner is null ? "two copies overlap" : $"it overlaps with {partner}";

    public override string Story(RequestTrial trial, ObservedCall call) => trial.Part == CallPart.Commit
        ? "the statement has not yet committed, and the second request begins"
        : "a call of the first request is delayed, and the second request begins";
}
