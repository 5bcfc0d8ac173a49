namespace SimGraph.Query;

/// <summary>Says how to change a search that exceeds a limit. It names only changes that lower the cost of that search.</summary>
internal static class SearchAdvice
{
    public static string ForReads(GraphSearch search) => Join(
        search,
        search.Algorithm is not null ? "select fewer edges with 'type' in 'algorithm'"
        : search is { Sort: [SortKey first, ..], Steps.IsEmpty: true, Grouping: null }
            ? $"sort with a small limit and an index on '{first.Key}'"
        : search is { Paths: PathSelection.All, Limit: null } ? "add a limit"
        : null,
        "select fewer elements with a label, a type or an indexed property");

    public static string ForMemory(GraphSearch search) => Join(
        search,
        search.Grouping is { By.IsEmpty: false } ? "group by properties with fewer different values"
        : search.Sort.IsEmpty && search.Nearest is null && search.Paths != PathSelection.All ? null
        : search.Limit is null ? "add a limit"
        : search.Limit > 1 && search.Algorithm is null ? "lower the limit"
        : null,
        "select fewer elements, or give the server a larger heap");

    private static string Join(GraphSearch search, string? special, string general) => string.Join(
        ", ", new[] { special, search.Steps.Any(static step => step.Depth > 1) ? "use a smaller depth" : null, general }.OfType<string>());
}
