using System.Collections.Immutable;
using System.Text.Json;
using SimGraph.Query;
using SimGraph.Storage.Graph;

namespace SimGraph.Http.Search;

/// <summary>Writes query results and plans as members of an open JSON object.</summary>
internal static class SearchResultJson
{
    public static void Write(Utf8JsonWriter writer, SearchResult result, GraphSearch search)
    {
        if (result.Node is { } node)
        {
            GraphJson.Write(writer, node);
        }
        else if (result.Edge is { } edge)
        {
            GraphJson.Write(writer, edge);
        }
        else if (result.Path is { } path)
        {
            Write(writer, path);
        }
        else
        {
            Write(writer, result.Group!, search.Grouping!);
        }

        if (search.Algorithm is { } algorithm)
        {
            AlgorithmJson.Write(writer, algorithm, result.Value);
        }

        if (result.Distance is { } distance)
        {
            writer.WriteNumber("distance", distance);
        }
    }

    public static void Write(Utf8JsonWriter writer, IReadOnlyList<PlanStep> plan, ulong index)
    {
        writer.WriteStartArray("plan");
        foreach (PlanStep step in plan)
        {
            writer.WriteStartObject();
            writer.WriteString("step", step.Name);
            if (!step.On.IsEmpty)
            {
                writer.WriteStartArray("on");
                foreach (string name in step.On)
                {
                    writer.WriteStringValue(name);
                }

                writer.WriteEndArray();
            }

            if (step.Elements is { } elements)
            {
                writer.WriteNumber("elements", elements);
            }

            writer.WriteEndObject();
        }

        writer.WriteEndArray();
        writer.WriteNumber("index", index);
    }

    private static void Write(Utf8JsonWriter writer, SearchPath path)
    {
        writer.WriteStartArray("path");
        for (int i = 0; i < path.Nodes.Length; i++)
        {
            if (i > 0)
            {
                writer.WriteStartObject();
                GraphJson.Write(writer, path.Edges[i - 1]);
                writer.WriteEndObject();
            }

            writer.WriteStartObject();
            GraphJson.Write(writer, path.Nodes[i]);
            writer.WriteEndObject();
        }

        writer.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter writer, SearchGroup group, SearchGrouping grouping)
    {
        if (!grouping.By.IsEmpty)
        {
            WriteValues(writer, "by", grouping.By, group.By);
        }

        writer.WriteNumber("count", group.Count);
        if (!grouping.Sums.IsEmpty)
        {
            WriteValues(writer, "sum", grouping.Sums, [.. group.Sums.Select(static sum => (PropertyValue?)sum)]);
        }
    }

    private static void WriteValues(Utf8JsonWriter writer, string name, ImmutableArray<string> keys, ImmutableArray<PropertyValue?> values)
    {
        writer.WriteStartObject(name);
        for (int i = 0; i < keys.Length; i++)
        {
            writer.WritePropertyName(keys[i]);
            if (values[i] is { } value)
            {
                GraphJson.WriteValue(writer, value);
            }
            else
            {
                writer.WriteNullValue();
            }
        }

        writer.WriteEndObject();
    }
}
