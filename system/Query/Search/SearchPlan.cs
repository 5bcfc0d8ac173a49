using System.Collections.Immutable;

namespace SimGraph.Query;

/// <summary>Lists the plan steps that follow the selection of a search's start elements.</summary>
internal static class SearchPlan
{
    public static IEnumerable<PlanStep> StepsAfter(GraphSearch search, PlanStep start)
    {
        ImmutableArray<string> conditions = [.. Remaining(search.Start, start)];
        if (!conditions.IsEmpty)
        {
            yield return new PlanStep("filter", conditions);
        }

        string follow = search.Paths switch
        {
            PathSelection.Shortest => "shortest-path",
            PathSelection.All => "all-paths",
            _ => "follow",
        };
        foreach (EdgeStep step in search.Steps)
        {
            yield return new PlanStep(follow, step.Type is { } type ? [type] : []);
        }

        if (search.Algorithm is { } algorithm)
        {
            yield return new PlanStep(algorithm.Name, algorithm.Type is { } type ? [type] : []);
        }

        if (search.Grouping is { } grouping)
        {
            yield return new PlanStep("group", grouping.By);
        }

        if (!search.Sort.IsEmpty)
        {
            yield return new PlanStep("sort", [.. search.Sort.Select(static key => key.Key)]);
        }

        if (search.Nearest is { } nearest)
        {
            yield return new PlanStep("nearest", [nearest.Key]);
        }

        if (search.Limit is { } limit)
        {
            yield return new PlanStep("limit", [], limit);
        }
    }

    /// <summary>
    /// The label, type and properties that must be checked on each element because the access path does not guarantee them.
    /// </summary>
    private static IEnumerable<string> Remaining(ElementFilter filter, PlanStep start)
    {
        if (filter.Name is { } name && start.Name is not ("label" or "type"))
        {
            yield return name;
        }

        foreach (PropertyFilter property in filter.Properties)
        {
            if (start.Name != "index" || start.On[0] != property.Key)
            {
                yield return property.Key;
            }
        }
    }
}
