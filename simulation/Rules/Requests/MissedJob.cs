using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// Two requests are accepted, and a worker never does the job of one. For example, a worker remembers the highest ID that it has seen, and
/// a row with a lower one commits later. Or it marks all rows as done, including one that arrived after its query.
/// </summary>
internal sealed class MissedJob : RequestRule
{
    public override string Name => "missed-job";

    public override string Claim => "A worker does each job, in whatever order the jobs are committed.";

    public override string Assumption => "Each job needs its own call to the other server.";

    public override string Predicate => "loses a job";

    public override string Repair =>
        "Mark or delete exactly the rows that were read. A highest ID or time is no safe position, because rows commit out of order.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new LookupCall()];

    public override Breach? Check(Evidence evidence)
    {
        bool meetsWorker = evidence.IsBackground || evidence.Trial.Trial.Hold == LongHold.Period;
        if (!meetsWorker || !evidence.Expected.KeepsJobsApart || evidence.Overlap is not { HasRefusal: false } overlap)
        {
            return null;
        }

        bool lacksWork = overlap.Missing.Beyond(overlap.Surplus).Plus(overlap.Missing.Where(evidence.Expected.IsAmount))
            .Has(part => evidence.Expected.IsBackground(new Effect([part])));
        return lacksWork ? overlap.ToBreach() with { SharedCause = $"{Name} {Workers.PlaceOf(evidence)}" } : null;
    }
}
