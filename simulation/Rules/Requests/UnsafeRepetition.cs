using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// The client repeats a request as HTTP allows, and the rows change again. For example, each <c>DELETE /orders/7</c> returns the items of
/// that order to the stock.
/// </summary>
internal sealed class UnsafeRepetition : RequestRule
{
    public override string Name => "unsafe-repetition";

    public override string Claim => "A repeated PUT or DELETE, or a request with the same idempotency key, changes no more data.";

    public override string Assumption => "Clients or proxies repeat this request, and expect no further change.";

    public override string Predicate => "is applied twice";

    public override string Repair => "Change the data only if the request finds the old state, or store its key in the same transaction.";

    public override bool ShowsRetry => true;

    public override IReadOnlyList<Doubt> Doubts { get; } = [new LogTable(), new WriteCounter(), new SingleAttempt()];

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { Kind: RepetitionTrial, Fault: { Missing.IsEmpty: true, Retried: { } both } })
        {
            return null;
        }

        // A PUT may raise a version, and add a row to a history, each time.
        Effect doubled =
            both.Where(part => part.Growth is not (null or 0) && evidence.Once.At(part).Any(one => part.Growth == 2 * one.Growth));
        Effect again = evidence.Expected.Plan.HasIdempotencyKey
            ? doubled.Plus(both.DuplicatesOf(evidence.Once).Rows)
            : doubled.Where(part => evidence.Once.At(part).All(static usual => usual.Growth != 1));
        return again.IsEmpty ? null : new Breach(Harm.Copy, again);
    }
}
