using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Explanations;

namespace SimGraph.Simulation.Linearizability;

/// <summary>Judges what the clients of a run saw, as a part of the run.</summary>
internal static class HistoryJudge
{
    /// <summary>Fails the run if the history is not linearizable, and counts what was judged.</summary>
    /// <param name="world">The run's.</param>
    /// <param name="model">What the objects do.</param>
    /// <param name="limits">Steps and bytes, not real time: the verdict is a function of the run.</param>
    /// <param name="history">All operations.</param>
    /// <param name="unit">What the times of the operations are.</param>
    /// <param name="hint">Added to the explanation.</param>
    public static void Judge<TState, TAction>(
        World world, ISequentialModel<TState, TAction> model, CheckLimits limits, IReadOnlyList<Operation<TAction>> history, string unit,
        string hint = "")
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        HistoryVerdict<TState, TAction> verdict = new HistoryChecker<TState, TAction>(model, limits).Check(history);
        world.Count("history.operations", verdict.Operations);
        world.Count("history.partitions", verdict.Partitions.Count);
        world.Count("history.partitions-searched", verdict.Searched);
        world.Count("history.unknown", verdict.Verdict == Verdict.Unknown ? 1 : 0);
        if (verdict.Broken?.Explanation is { } explanation)
        {
            world.Fail(ViolationClass.Safety, "history.not-linearizable", $"{ExplanationText.Write(explanation, model, unit)}{hint}");
        }
    }
}
