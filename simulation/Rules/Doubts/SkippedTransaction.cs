using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// In production, a transaction or a lock that the test leaves out may surround the code. For example, the test calls a handler directly,
/// without the middleware that begins the transaction. Or it replaces a distributed lock with a mock.
/// </summary>
internal sealed class SkippedTransaction : Doubt
{
    public override string Name => "skipped-transaction";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        // A transaction would have rolled back the rows of a failed request, and a lock would have kept two requests apart.
        bool leavesRowsAfterFailure = evidence.Fault is { MayHaveFailed: true, Regular.Rows.IsEmpty: false } && !breach.Difference.IsEmpty;
        if (evidence.Expected.Alone is { FakedGuard: not null } or { SkippedTransaction: not null })
        {
            return leavesRowsAfterFailure || evidence.Overlap is not null;
        }

        // The pipeline of a mediator may come from a package, in which SimGraph does not search for a transaction.
        return leavesRowsAfterFailure && evidence.Trial.First.SkipsPipeline;
    }

    public override string Condition(Breach breach, Evidence evidence) => evidence.Expected.Alone switch
    {
        { FakedGuard: { } fake } => $"the real {fake} is a lock or a transaction",
        { SkippedTransaction: { } middleware } when evidence.Overlap is not null =>
            $"the transaction of {middleware}, which the test skips, is isolated enough to prevent it",
        { SkippedTransaction: { } middleware } => $"the transaction of {middleware}, which the test skips, prevents it",
        _ => "a pipeline that the test skips surrounds the handler with a transaction",
    };
}
