using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// Work acts after its stop has returned. For example, a stop cancels a loop but does not await it, and the loop writes one more batch.
/// </summary>
internal sealed class LateAction : StopRule
{
    public override string Name => "late-action";

    public override string Claim => "After a stop has returned, no work continues its job.";

    public override string Assumption => "Callers rely on the work having ended when the stop returns.";

    public override IReadOnlyList<StopDoubt> Doubts =>
        [new SelectedPart(), new OnlySignals(), new SynchronousStop(), new EndsAtDisposal(), new UncertainOwner()];

    public override StopBreach? Check(StopEvidence stop)
    {
        if (stop.Active is not { } work)
        {
            return null;
        }

        // A method may only signal the end if its class has another way to wait, as with Shutdown() and a task Completion.
        if (stop is { OnlySignals: true, IsAsynchronous: false })
        {
            return null;
        }

        string ofObject = stop.IsAsynchronous
            ? $"Keep the {(work.IsTimer ? "timer, and await its disposal" : "task, and await it")} in {stop.Method()}."
            : $"Wait for the work in {stop.Method()}, or offer a DisposeAsync that awaits it.";
        string title = $"{work.Name} still runs after {stop.Name} has returned{StopWords.ConditionOf(stop)}";
        return new StopBreach(title, work, StopWords.RepairOfUnowned(stop, work) ?? ofObject);
    }
}
