using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

// The editors accept more than RFC 9535, such as a path without its `$`, or `$.[0].first-name`, so a library for that standard would
// refuse their files.
/// <summary>Evaluates JSONPath with members, indexes, slices, <c>*</c>, <c>..</c> and filters that have one comparison.</summary>
internal static partial class JsonPath
{
    [GeneratedRegex("""
        \G((?<deep>\.\.)|\.)?
        ( (?<all>\*|\[\*\]) | (?<name>[^.\[\]]+) | \[('(?<name>[^']*)' | "(?<name>[^"]*)" | (?<name>[\w-]+))\]
        | \[(?<from>(-?[0-9]{1,9})?):(?<to>(-?[0-9]{1,9})?)\]
        | \[\?\(?\s*@(?<tested>(\.[\w-]+|\['[^']*'\])*)\s*
            ((?<operator>[=!]=|[<>]=?)=?\s*('(?<value>[^']*)' | "(?<value>[^"]*)" | (?<value>[\w.-]+)))?\s*\)?\] )
        """, RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Segment();

    /// <summary>Returns the first match, as REST Client does; null if there is none, or if the path is not supported.</summary>
    public static JsonElement? First(JsonElement? root, string path)
    {
        const int NodesMax = 100_000;
        path = path is ['$', .. var rest] ? rest : path;
        MatchCollection segments = Segment().Matches(path);
        JsonElement[] nodes = root is { } json && segments.Sum(static segment => segment.Length) == path.Length ? [json] : [];
        foreach (GroupCollection segment in segments.Select(static one => one.Groups))
        {
            IEnumerable<JsonElement> parents = segment["deep"].Success ? nodes.SelectMany(WithDescendants) : nodes;
            nodes = [.. parents.SelectMany(parent => Select(parent, segment)).Take(NodesMax)];
        }

        return nodes is [var first, ..] ? first : null;
    }

    private static IEnumerable<JsonElement> Select(JsonElement parent, GroupCollection segment)
    {
        if (segment["name"] is { Success: true, Value: var name })
        {
            bool isLength = name == "length" && parent.ValueKind == JsonValueKind.Array;
            JsonElement? child = isLength ? JsonValues.Parse($"{parent.GetArrayLength()}") : JsonValues.ChildOf(parent, name);
            return child is null ? [] : [child.Value];
        }

        if (segment["from"].Success)
        {
            return ChildrenOf(parent).Take(IndexOf(segment["from"].Value, 0)..IndexOf(segment["to"].Value, ^0));
        }

        return ChildrenOf(parent).Where(child => segment["all"].Success || Passes(First(child, segment["tested"].Value), segment));
    }

    private static Index IndexOf(string text, Index omitted) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out int index) ? new Index(Math.Abs(index), fromEnd: index < 0) : omitted;

    private static bool Passes(JsonElement? tested, GroupCollection filter)
    {
        (string? actual, string expected) = (JsonValues.TextOf(tested), filter["value"].Value);
        int? order = actual is null ? null : string.CompareOrdinal(actual, expected);
        if (tested?.ValueKind == JsonValueKind.Number && NumberOf(actual) is { } left && NumberOf(expected) is { } right)
        {
            order = left.CompareTo(right);
        }

        return filter["operator"].Value switch
        {
            "==" => order == 0,
            "!=" => order != 0,
            "<" => order < 0,
            "<=" => order <= 0,
            ">" => order > 0,
            ">=" => order >= 0,
            _ => actual is not (null or "null" or "false" or "0" or ""),
        };
    }

    private static decimal? NumberOf(string? text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal number) ? number : null;

    private static IEnumerable<JsonElement> ChildrenOf(JsonElement parent) => parent.ValueKind == JsonValueKind.Array
        ? parent.EnumerateArray()
        : JsonValues.MembersOf(parent).Select(static member => member.Value);

    private static IEnumerable<JsonElement> WithDescendants(JsonElement node) => ChildrenOf(node).SelectMany(WithDescendants).Prepend(node);
}
