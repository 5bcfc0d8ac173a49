using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.States;

/// <summary>Decides whether a search that has found no violation is a pass.</summary>
internal static class SearchVerdict
{
    public static ModelVerdict Of(StateSearchResult result, IEnumerable<string> coverage, ModelSurroundings surroundings)
    {
        string size = $"{ModelVerdict.Count(result.States, "state", "states")}, depth {result.Depth}";
        string? obstacle = result switch
        {
            { End: SearchEnd.Cancelled } => "the time is up or the search was interrupted, and states are left",
            { End: SearchEnd.States } => "the limit of states is reached; raise --limit, or lower the bounds",
            { End: SearchEnd.Memory } => "memory is running out; lower the bounds",
            { End: SearchEnd.Depth } => "the executions seem to be endless; bound each counter and each exchange of messages",
            { States: 1 } => "nothing happens, because no step changes the first state",
            { HasReachedGoal: false } => "IsGoal holds in no state, so the invariants may hold only because nothing is achieved",
            { End: SearchEnd.PossibleDeadlock } =>
                "this looks like a deadlock, because some executions stop, while others keep running after a goal. Add IsValidEnd",
            { End: SearchEnd.PossibleDeadlockAtBound } => "this looks like a deadlock, because some executions stop before a goal, "
                + "while those that reach one run until the bound of timeouts. Add IsValidEnd",
            _ when surroundings.Code.DescribeCall(HiddenEffects.IsRandom) is { } random =>
                $"{random}, and the search sees only some of its results. Make each choice a step, or keep a seeded Random in the state",
            _ => surroundings.Obstacle,
        };
        RemovedAssertions? removed = obstacle is null ? new RemovedAssertions(surroundings) : null;
        obstacle ??= removed!.Obstacle;
        if (obstacle is not null)
        {
            return new ModelVerdict(ViolationClass.Harness, $"inconclusive after {size}: {obstacle}.");
        }

        List<string> lines = [$"no violation in all {size}.", .. coverage, .. removed!.Gaps, .. surroundings.Gaps];
        lines.Add(UnseenBy(surroundings.Code));
        if (surroundings.Code.DescribeCall(HiddenEffects.ReadsClockOrId) is { } clock)
        {
            lines.Add($"Assumed: no step depends on a clock or a new id, although {clock}. Each step has given the same result twice.");
        }

        if (result.HasSkippedOrders)
        {
            lines.Add("Assumed: no step depends on the order of a set or a dictionary. None did with the other orders that were tried.");
        }

        return new ModelVerdict(null, string.Join("\n  ", lines));
    }

    private static string UnseenBy(ModelCode code)
    {
        string[] packages = [.. code.Packages.Select(static package => package.GetName().Name!).Order(StringComparer.Ordinal)];
        return "Not watched: the static fields and threads of .NET and of strong-named packages"
            + (packages is [] ? string.Empty : $" (the model calls {string.Join(", ", packages)})")
            + ", and what is reached only by reflection"
            + (code.DescribeCall(HiddenEffects.UsesReflection) is { } call ? $" ({call})." : ".");
    }
}
