using SimGraph.Rules.Stops.Doubts;
using SimGraph.Rules.Stops.Evidence;

namespace SimGraph.Rules.Stops.Rules;

/// <summary>
/// Work is left at the end of a test or of <c>Main</c>. If its owner was stopped, it first gets five virtual minutes after the test. For
/// example, a disposal forgets a timer, or a test never stops its loop.
/// </summary>
internal sealed class EndlessWork : StopRule
{
    public override string Name => "endless-work";

    public override string Claim => "After a stop, all tasks, threads and timers end.";

    public override string Assumption => "This work belongs to the stopped object, and is not meant to run until the process exits.";

    public override IReadOnlyList<StopDoubt> Doubts =>
        [new NeverStopped(), new ReleasedAtExit(), new SelectedPart(), new EndsAtDisposal(), new LongDelay()];

    public override StopBreach? Check(StopEvidence stop)
    {
        if (stop.Remaining is not { State: not WorkState.IsOpen } work)
        {
            return null;
        }

        // Most work of a test that was cut short waits for the rest of that test, so this is not even worth a warning.
        if (stop.IsTestCutShort && work.WaitsForOtherCode)
        {
            return null;
        }

        string title = $"{work.Name} does not end after {stop.Name}{StopWords.ConditionOf(stop)}";
        return new StopBreach(title, work, StopWords.RepairOfUnowned(stop, work) ?? RepairOf(stop, work));
    }

    private static string RepairOf(StopEvidence stop, ObservedWork work) => work switch
    {
        { Child: { } child } => $"Stop the {child} in {stop.Method()}.",
        { IsTimer: true } => $"Dispose the timer in {stop.Method()}, after the work that may create it.",
        _ => StopWords.PassToken,
    };
}
