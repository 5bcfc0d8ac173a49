using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Explanations;

namespace SimGraph.Simulation.Linearizability;

/// <summary>Checks the client history of a run, as part of that run.</summary>
internal static class HistoryJudge
{
    /// <summary>Fails the run if the history is not linearizable, and updates the history counters.</summary>
    /// <param name="world">The run's world.</param>
    /// <param name="model">The sequential specification.</param>
    /// <param name="limits">Limits in steps and bytes, not real time, so that the verdict is deterministic.</param>
    /// <param name="history">All operations.</param>
    /// <param name="times">Relates the operations' times to the events of the run.</param>
    /// <param name="unit">The unit of the operations' times.</param>
    /// <param name="hint">Added to the explanation.</param>
    /// <returns>Whether the history has operations, and was decided within the limits.</returns>
    public static bool Judge<TState, TAction>(
        World world, ISequentialModel<TState, TAction> model, JudgeLimits limits, IReadOnlyList<Operation<TAction>> history,
        HistoryTimes times, string unit, string hint = "")
        where TState : IEquatable<TState>
        where TAction : IEquatable<TAction>
    {
        HistoryVerdict<TState, TAction> verdict = new HistoryChecker<TState, TAction>(model, limits).Check(history);
        world.Count("history.operations", verdict.Operations);
        world.Count("history.partitions", verdict.Partitions.Count);
        world.Count("history.partitions-searched", verdict.Searched);
        world.Count(WorkloadModels.UndecidedCounter, verdict.Verdict == Verdict.Unknown ? 1 : 0);
        world.Count(WorkloadModels.DecidedCounter, verdict.Verdict == Verdict.Unknown ? 0 : 1);
        world.Count(WorkloadModels.ObservationsCounter, history.Count(one => !one.IsPending && model.IsRead(one.Action)));
        if (verdict.Broken?.Explanation is { } explanation)
        {
            world.Fail(new(ViolationClass.Safety, "history.not-linearizable", $"{ExplanationText.Write(explanation, model, unit)}{hint}")
            {
                Conflict = times.Place(ExplanationText.CoreOf(explanation, model)),
            });
        }

        return verdict.Operations > 0 && verdict.Verdict != Verdict.Unknown;
    }
}
