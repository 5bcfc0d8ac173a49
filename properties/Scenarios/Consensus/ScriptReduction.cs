using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Properties.Consensus;

/// <summary>The edits that make one failing script smaller.</summary>
/// <param name="plan">A plan with a script.</param>
/// <param name="run">Returns the outcome of a plan if it fails in the same way.</param>
/// <param name="canContinue">Returns false when the time is up.</param>
internal sealed class ScriptReduction(ConsensusPlan plan, Func<object, ScenarioOutcome?> run, Func<bool> canContinue)
{
    /// <summary>Edits of two steps take quadratic time, so they apply only to scripts up to this length.</summary>
    private const int PairedStepsMax = 30;

    private CoreStep[] Steps => plan.Listed!;

    /// <summary>Returns the plan with those steps as its script that had an effect before the failure; null if it does not fail.</summary>
    public static ConsensusPlan? ScriptOf(ConsensusPlan plan, Func<object, ScenarioOutcome?> run) =>
        run(plan with { RecordsSteps = true })?.Details is List<CoreStep> played ? plan with { Listed = [.. played] } : null;

    public static bool IsSmaller(ConsensusPlan one, ConsensusPlan other) => SizeOf(one) < SizeOf(other);

    public ConsensusPlan Reduce()
    {
        for (ConsensusPlan? before = null; !ReferenceEquals(before, plan) && canContinue();)
        {
            before = plan;
            RemoveNodes();
            foreach (CoreStepKind kind in Steps.Select(static step => step.Kind).Distinct().ToArray())
            {
                Try(Array.FindAll(Steps, step => step.Kind != kind));
            }

            ReplaceBeginning();
            RemoveSteps();
            MergeSteps();
            SimplifySteps();
            if (plan.HasLeases)
            {
                Try(plan with { HasLeases = false });
            }

            if (plan.LosesDisks)
            {
                Try(plan with { LosesDisks = false });
            }

            if (ReferenceEquals(before, plan) && Steps.Length <= PairedStepsMax)
            {
                RemovePairs();
                MoveSteps();
            }
        }

        return plan with { Steps = 0, ReactionPercent = 0, DriftPercent = plan.HasLeases ? plan.DriftPercent : 0 };
    }

    /// <summary>Estimates the effort of a reader. A recovery is one step, but it can have many events.</summary>
    private static int SizeOf(ConsensusPlan plan) => plan.Listed is not { } steps ? int.MaxValue
        : (6 * (plan.Founders + plan.Spares)) + steps.Sum(static step => (step.IsRecovery ? 6 : 2)
            + (CoreStepText.FaultOf(step.Kind) is null ? 0 : 2) + (step.Turns == CoreStep.UntilQuiet ? 0 : 1));

    private static IEnumerable<CoreStep> Simpler(CoreStep step)
    {
        yield return step with { Turns = CoreStep.UntilQuiet };
        yield return step with { Number = 0 };
        yield return step with { Number = (ushort)(step.Number / 2) };
        yield return ScriptElements.Omitted(step);
        yield return step.IsRecovery ? step with { Kind = CoreStepKind.Recover, Nodes = default } : step;
        yield return step.Kind == CoreStepKind.Partition ? new CoreStep(CoreStepKind.Heal) { Turns = step.Turns } : step;
        foreach (int slot in step.Kind is CoreStepKind.Tick or CoreStepKind.Partition ? step.Nodes.Slots : [])
        {
            yield return step with { Nodes = step.Nodes - NodeSet.Of(slot) };
        }

        foreach (int slot in step.Kind == CoreStepKind.Cut ? step.Peers.Slots : [])
        {
            yield return step with { Peers = step.Peers - NodeSet.Of(slot) };
        }
    }

    private void RemoveNodes()
    {
        for (int slot = plan.Founders + plan.Spares - 1; slot >= 0; slot--)
        {
            ConsensusPlan fewer =
                slot < plan.Founders ? plan with { Founders = plan.Founders - 1 } : plan with { Spares = plan.Spares - 1 };
            CoreStep[] steps =
                [.. Steps.Select(step => step with { Nodes = step.Nodes.WithoutSlot(slot), Peers = step.Peers.WithoutSlot(slot) })];
            if (fewer.Founders > 0)
            {
                Try(fewer with { Listed = steps });
            }
        }
    }

    /// <summary>The beginning of a run often matters only for the leader that it leaves.</summary>
    private void ReplaceBeginning()
    {
        for (int length = Steps.Length - 1; length > 1 && canContinue(); length -= 1 + (Steps.Length / 16))
        {
            for (int slot = 0; slot < plan.Founders; slot++)
            {
                if (Try([new CoreStep(CoreStepKind.Timeout, NodeSet.Of(slot)) { Turns = CoreStep.UntilQuiet }, .. Steps[length..]]))
                {
                    return;
                }
            }
        }
    }

    /// <summary>Replaces steps by turns of the step before them, and ticks by a timeout or by one longer step.</summary>
    private void MergeSteps()
    {
        for (int i = 0; i + 1 < Steps.Length && canContinue();)
        {
            (CoreStep step, CoreStep next) = (Steps[i], Steps[i + 1]);
            int traffic = Steps.Skip(i + 1).TakeWhile(static one => one.Kind is CoreStepKind.Work or CoreStepKind.Deliver).Count();
            int time = Steps.Skip(i).TakeWhile(static one => one.Kind is CoreStepKind.Tick or CoreStepKind.Moment).Count();
            bool isMerged = (traffic > 1 && TryReplace(i, 1 + traffic, step with { Turns = CoreStep.UntilQuiet }))
                || (step.Turns != CoreStep.UntilQuiet && Array.Exists(
                    [CoreStep.UntilQuiet, step.Turns + 1, step.Turns + 2, step.Turns + next.Turns - 1],
                    turns => TryReplace(i, 2, step with { Turns = (byte)Math.Clamp(turns, 0, CoreStep.UntilQuiet) })))
                || (time > 1 && (TryMergeTime(i, time) || (time > 2 && TryMergeTime(i, 2))))
                || (time > 0 && step.Nodes.Slots.Any(slot => TryTimeout(i, slot)));
            i += isMerged ? 0 : 1;
        }
    }

    private bool TryMergeTime(int index, int count)
    {
        CoreStep[] merged = Steps[index..(index + count)];
        NodeSet nodes = merged.Aggregate(default(NodeSet), static (all, step) => all | step.Nodes);
        double ticks = merged.Sum(static step => step.Kind == CoreStepKind.Tick ? step.Number + 1 : 1.0 / CoreCluster.MomentsPerTick);
        var longer = new CoreStep(CoreStepKind.Tick, nodes, Number: (ushort)(Math.Ceiling(ticks) - 1)) { Turns = merged[^1].Turns };
        return TryReplace(index, count, longer);
    }

    private bool TryTimeout(int index, int slot) => TryReplace(index, 1, Steps[index] with
    {
        Kind = CoreStepKind.Timeout,
        Nodes = NodeSet.Of(slot),
        Number = 0,
    });

    private void SimplifySteps()
    {
        for (int i = 0; i < Steps.Length && canContinue();)
        {
            i += Simpler(Steps[i]).Distinct().Any(simpler => TryReplace(i, 1, simpler)) ? 0 : 1;
        }
    }

    /// <summary>Some steps undo each other, such as a crash and a start.</summary>
    private void RemovePairs()
    {
        for (int first = 0; first < Steps.Length; first++)
        {
            for (int second = first + 1; second < Steps.Length; second++)
            {
                Try([.. Steps[..first], .. Steps[(first + 1)..second], .. Steps[(second + 1)..]]);
            }
        }
    }

    /// <summary>A step may make others unnecessary if it comes earlier, or happens on another node.</summary>
    private void MoveSteps()
    {
        for (int i = 0; i < Steps.Length; i++)
        {
            (ConsensusPlan before, CoreStep step) = (plan, Steps[i]);
            List<CoreStep[]> variants = i == 0 ? [] : [[.. Steps[..(i - 1)], step, Steps[i - 1], .. Steps[(i + 1)..]]];
            for (int slot = 0; slot < plan.Founders + plan.Spares && !step.Nodes.IsEmpty; slot++)
            {
                variants.Add([.. Steps[..i], step with { Nodes = NodeSet.Of(slot) }, .. Steps[(i + 1)..]]);
            }

            foreach (CoreStep[] variant in variants)
            {
                if (!Try(variant))
                {
                    continue;
                }

                SimplifySteps();
                RemoveSteps();
                if (IsSmaller(plan, before))
                {
                    return;
                }

                plan = before;
            }
        }
    }

    private void RemoveSteps() => Halving.Reduce(Steps, fewer => Try([.. fewer]) ? Steps : null, canContinue);

    private bool TryReplace(int index, int count, CoreStep step) => Try([.. Steps[..index], step, .. Steps[(index + count)..]]);

    private bool Try(CoreStep[] steps) => !steps.SequenceEqual(Steps) && Try(plan with { Listed = steps });

    private bool Try(ConsensusPlan candidate)
    {
        ConsensusPlan? failing = ScriptOf(candidate, run);
        plan = failing ?? plan;
        return failing is not null;
    }
}
