using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Properties.Consensus;

/// <summary>The faults and operations of a script, each with the plan that lacks it.</summary>
internal static class ScriptElements
{
    /// <summary>The fault of a run in which a step does not wait until the cluster is quiet.</summary>
    public const string Delays = "consensus.unreliable-network";

    public static IEnumerable<PlanElement> Of(ConsensusPlan plan)
    {
        CoreStep[] steps = plan.Listed!;
        foreach ((int index, CoreStep step) in steps.Index())
        {
            if (CoreStepText.PhraseOf(step) is { } phrase)
            {
                yield return Element(phrase, CoreStepText.FaultOf(step.Kind), [.. steps[..index], Omitted(step), .. steps[(index + 1)..]]);
            }
        }

        CoreStep[] prompt = Array.ConvertAll(steps, static step => step with { Turns = CoreStep.UntilQuiet });
        if (Array.FindAll(steps, static step => step.Turns != CoreStep.UntilQuiet) is [var first, ..] delaying)
        {
            string? only = delaying.Length == 1 ? CoreStepText.PhraseOf(first) : null;
            yield return Element(only is null ? "slow messages" : $"slow messages after {only}", Delays, prompt);
        }

        PlanElement Element(string phrase, string? fault, CoreStep[] without) => new(
            new PlanEdit(phrase, plan with { Listed = without }) { Removed = phrase },
            fault is null ? null : new OccurredFault(fault, Event: null, Count: 1));
    }

    /// <summary>What is left of a step without its fault or operation.</summary>
    public static CoreStep Omitted(CoreStep step) => step.Kind switch
    {
        CoreStepKind.RecoverQuorum => step with { Kind = CoreStepKind.Recover, Nodes = default },
        CoreStepKind.Lose or CoreStepKind.Hold or CoreStepKind.Duplicate => step with { Kind = CoreStepKind.Deliver },
        _ => new CoreStep(CoreStepKind.Wait) { Turns = step.Turns },
    };
}
