// {"nodes":{"label":"person","where":{"born":{"from":1800}}},"follow":{"type":"wrote to"},"sort":"name","limit":10}:
// docs/database/queries.md.

using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Search;

/// <summary>Reads queries in JSON.</summary>
internal static class SearchJson
{
    private const string Query = "a query";

    /// <summary>Parses and validates a query.</summary>
    /// <exception cref="FormatException">The JSON is not a valid query.</exception>
    /// <exception cref="ArgumentException">The parts of the query are incompatible or exceed a limit.</exception>
    public static SearchRequest Read(JsonElement query)
    {
        var members = new JsonMembers(query, Query);
        (JsonElement? nodes, JsonElement? edges) = (members.Find("nodes"), members.Find("edges"));
        ElementFilter start = (nodes, edges) switch
        {
            ({ } some, null) => FilterJson.Read(some, "nodes", ElementKind.Node),
            (null, { } some) => FilterJson.Read(some, "edges", ElementKind.Edge),
            (null, null) => throw new FormatException("a query lacks 'nodes', or 'edges'; \"nodes\":{} are all nodes"),
            _ => throw new FormatException("a query has 'nodes' or 'edges', not both"),
        };
        var search = new GraphSearch(start)
        {
            Steps = [.. members.OneOrMany("follow").Select(ReadStep)],
            Paths = members.Word(
                "paths", Query, ("", PathSelection.None), ("shortest", PathSelection.Shortest), ("all", PathSelection.All)),
            Grouping = ReadGrouping(members),
            Sort = [.. members.OneOrMany("sort").Select(ReadSortKey)],
            Nearest = members.Find("nearest") is { } nearest ? ReadTarget(nearest) : null,
            Algorithm = members.Find("algorithm") is { } algorithm ? AlgorithmJson.Read(algorithm) : null,
            Limit = members.Number("limit"),
        };
        bool isExplained = members.Flag("explain", Query);
        members.Finish();
        search.Validate();
        return new SearchRequest(search, isExplained);
    }

    private static EdgeStep ReadStep(JsonElement step)
    {
        const string Follow = "'follow'";
        var members = new JsonMembers(step, Follow);
        var read = new EdgeStep
        {
            Type = members.Find("type") is null ? null : members.Text("type"),
            Direction = members.Direction(Follow),
            Properties = FilterJson.ReadConditions(members),
            Depth = members.Number("depth") ?? 1,
            To = members.Find("to") is { } to ? FilterJson.Read(to, "to", ElementKind.Node) : null,
            Through = members.Find("through") is { } through ? FilterJson.Read(through, "through", ElementKind.Node) : null,
        };
        members.Finish();
        return read;
    }

    private static VectorTarget ReadTarget(JsonElement nearest)
    {
        const string Nearest = "'nearest'";
        var members = new JsonMembers(nearest, Nearest);
        JsonElement to = members.Find("to") ?? throw new FormatException("'nearest' lacks 'to'");
        var target = new VectorTarget(
            members.Text("property"),
            [.. MemberReading.ReadVector(to, "to")],
            members.Word(
                "distance", Nearest, ("cosine", VectorDistance.Cosine), ("euclidean", VectorDistance.Euclidean),
                ("dot-product", VectorDistance.DotProduct)))
        {
            IsApproximate = members.Flag("approximate", Nearest),
        };
        members.Finish();
        return target;
    }

    private static SearchGrouping? ReadGrouping(JsonMembers members)
    {
        ImmutableArray<string> by = [.. members.OneOrMany("by").Select(static key => ReadKey(key, "by"))];
        ImmutableArray<string> sums = [.. members.OneOrMany("sum").Select(static key => ReadKey(key, "sum"))];
        return members.Flag("count", Query) || !by.IsEmpty || !sums.IsEmpty ? new SearchGrouping(by, sums) : null;
    }

    private static SortKey ReadSortKey(JsonElement key)
    {
        if (key.ValueKind != JsonValueKind.Object)
        {
            return new SortKey(ReadKey(key, "sort"));
        }

        var members = new JsonMembers(key, "'sort'");
        string descending = members.Text("desc");
        members.Finish();
        return new SortKey(descending, IsDescending: true);
    }

    private static string ReadKey(JsonElement key, string member) => key.ValueKind == JsonValueKind.String
        ? key.GetString()!
        : throw new FormatException(
            $"'{member}' is the name of a property, or an array of names{(member == "sort" ? "; {\"desc\":NAME} is descending" : "")}");
}
