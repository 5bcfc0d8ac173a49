using SimGraph.Rules.Comparison;

namespace SimGraph.Rules.Doubts;

/// <summary>
/// A periodic worker may combine or repeat its changes. For example, it writes one total after each batch, so two requests lead to one row
/// or to two.
/// </summary>
/// <remarks>The doubt applies if only a worker makes the changes that differ, and the fault has not hit it.</remarks>
internal sealed class PeriodicWork : Doubt
{
    public override string Name => "periodic-work";

    public override bool AppliesTo(Breach breach, Evidence evidence)
    {
        // If a sequence refuses the second request, the worker should have had only one job.
        if (evidence is { IsBackground: true } or { Overlap.AcceptsTooMany: true })
        {
            return false;
        }

        return evidence.Expected.IsBackground(breach.Difference);
    }

    public override string Condition(Breach breach, Evidence evidence) => "background work may combine or repeat these changes";
}
