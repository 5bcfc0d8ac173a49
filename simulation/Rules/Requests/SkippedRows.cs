using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Rows;
using SimGraph.Rules.Trials;

namespace SimGraph.Rules.Requests;

/// <summary>
/// There are more rows than the <c>LIMIT</c> of a query, and some are never processed. For example, a loop raises its <c>OFFSET</c>
/// although the rows of each page leave the query.
/// </summary>
internal sealed class SkippedRows : RequestRule
{
    public override string Name => "skipped-rows";

    public override string Claim => "Rows beyond the limit of a query are treated like those within it.";

    public override string Assumption => "All matching rows must be processed, and no later request takes the rest.";

    public override string Predicate => "skips rows";

    public override string Repair =>
        "Continue after the unique key of the last row, or take the first page again if the processed rows leave the query.";

    public override IReadOnlyList<Doubt> Doubts { get; } = [new OneBatch()];

    public override Breach? Check(Evidence evidence)
    {
        if (evidence is not { State: { Kind: StateKind.ManyRows or StateKind.ManyJobs } state, Answer: < AnswerChange.OtherFlag }
            || !evidence.Expected.CanCompare(evidence.Trial))
        {
            return null;
        }

        // An answer such as {"processed": 100} tells the client that it must ask again.
        if (state.Kind == StateKind.ManyRows && OneBatch.IsSingleQuery(evidence) && evidence.Answer != AnswerChange.Usual)
        {
            return null;
        }

        Func<RequestOutcome, Evidence, string?> find = state.Kind == StateKind.ManyRows ? FindUnchangedCopies : FindUndoneJobs;
        string?[] lacks = [.. evidence.Trial.Later.Prepend(evidence.Trial.First).Select(moment => find(moment, evidence))];
        return lacks.Contains(null) ? null : new Breach { Observation = lacks[0] };
    }

    private static string? FindUnchangedCopies(RequestOutcome outcome, Evidence evidence)
    {
        string table = evidence.State!.Table!;
        ILookup<string, RowChange> now = outcome.Rows.Where(row => row.Table == table).ToLookup(static row => row.Key);
        RowChange[] originals = [.. evidence.Expected.Alone.Rows.Where(IsOriginal)];
        IReadOnlyList<RowChange> copies = evidence.Trial.CopiedRows;
        int all = copies.Count + originals.Length;
        int changed =
            outcome.Rows.Count(IsOriginal) + copies.Count(copy => !now[copy.Key].Any(row => row.Columns.SequenceEqual(copy.Columns)));

        // A request that changes less than a page usually means to: for example, it takes only the first free seat. With paging by offset,
        // more than half a page is enough, because the first page may also contain rows that the request filters out in memory.
        bool pagesByOffset = !OneBatch.IsSingleQuery(evidence)
            && evidence.Trial.First.Calls.SelectMany(static call => call.Statements).Any(static sql => sql.Facts.HasOffset);
        int changedMin = pagesByOffset ? (evidence.State.Count / 2) + 1 : evidence.State.Count;
        return changed >= changedMin && changed > originals.Length && changed < all
            ? $"It succeeds, but changes only {changed} of {all} rows of {table}. Each copy should have changed."
            : null;

        bool IsOriginal(RowChange row) => row.Table == table && row.Kind != RowChangeKind.Inserted;
    }

    private static string? FindUndoneJobs(RequestOutcome outcome, Evidence evidence)
    {
        Expectation expected = evidence.Expected;
        int jobs = evidence.State!.Count + 1;
        IEnumerable<string> lacks =
            from part in expected.Once.Parts
            let perJob = expected.Once.At(part).Count()
            where expected.Twice.At(part).Count() == 2 * perJob && expected.IsBackground(new Effect([part]))

            // A worker may also trim its table to the latest rows.
            where !outcome.Calls.DistinctBy(static call => call.Name).Any(call => TableNames.IsModified(part.Subject, call))
            let done = expected.Reader.Read(outcome).At(part).Count() / perJob

            // The application may do less for many requests on purpose, such as at most five mails a day.
            let controls = evidence.Trial.ControlsOf(ControlKind.WithoutCause)
            where done < (controls is [var control] ? expected.Reader.Read(control).At(part).Count() / perJob : jobs)
            select $"{jobs} requests succeed, but only {done} have their usual effect: {EffectText.Of(new Effect([part]), Effect.None)}.";
        return lacks.FirstOrDefault();
    }
}
