using System.Text.Json;
using SimGraph.Http.Json;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Search;

/// <summary>Reads the member 'algorithm' of a query, and writes the computed values.</summary>
internal static class AlgorithmJson
{
    private const string Owner = "'algorithm'";

    public static GraphAlgorithm Read(JsonElement json)
    {
        var members = new JsonMembers(json, Owner);

        // The name has no default.
        _ = members.Text("name");
        AlgorithmKind kind = members.Word(
            "name", Owner, ("bfs", AlgorithmKind.Bfs), ("components", AlgorithmKind.Components), ("distances", AlgorithmKind.Distances),
            ("page-rank", AlgorithmKind.PageRank));
        var algorithm = new GraphAlgorithm(kind)
        {
            Type = members.Find("type") is null ? null : members.Text("type"),
            Properties = FilterJson.ReadConditions(members),
            Direction = kind == AlgorithmKind.Components ? EdgeDirection.Both : members.Direction(Owner),
            From = members.Find("from") is { } sources ? FilterJson.Read(sources, "from", ElementKind.Node) : null,
        };
        algorithm = kind switch
        {
            AlgorithmKind.Distances when members.Find("weight") is not null => algorithm with { Weight = members.Text("weight") },
            AlgorithmKind.PageRank => algorithm with
            {
                Iterations = members.Number("iterations") ?? algorithm.Iterations,
                Damping = members.Find("damping") is { } damping ? ReadDamping(damping) : algorithm.Damping,
            },
            _ => algorithm,
        };
        members.Finish();
        return algorithm;
    }

    public static void Write(Utf8JsonWriter writer, GraphAlgorithm algorithm, PropertyValue? result)
    {
        if (result is not { } value)
        {
            writer.WriteNull(algorithm.ResultKey);
        }
        else if (algorithm.Kind == AlgorithmKind.Components)
        {
            writer.WriteString(algorithm.ResultKey, new ElementId((ulong)value.AsInt64()).ToString());
        }
        else
        {
            writer.WriteNumber(algorithm.ResultKey, value.Kind == PropertyKind.Int64 ? value.AsInt64() : value.AsFloat64());
        }
    }

    private static double ReadDamping(JsonElement damping) =>
        damping.ValueKind == JsonValueKind.Number ? damping.GetDouble() : throw new FormatException("'damping' is not a number");
}
