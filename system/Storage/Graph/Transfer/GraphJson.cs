using System.Text.Json;

namespace SimGraph.Storage.Graph;

/// <summary>Lossless JSON encoding of nodes, edges and property values; see docs/database/archive-formats.md.</summary>
public static class GraphJson
{
    /// <summary>Writes the members of a node into an open object.</summary>
    public static void Write(Utf8JsonWriter writer, GraphNode node)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(node);
        writer.WriteString("node", node.Id.ToString());
        writer.WriteStartArray("labels");
        foreach (string label in node.Labels)
        {
            writer.WriteStringValue(label);
        }

        writer.WriteEndArray();
        PropertyJson.Write(writer, node.Properties);
    }

    /// <summary>Writes the members of an edge into an open object.</summary>
    public static void Write(Utf8JsonWriter writer, GraphEdge edge)
    {
        ArgumentNullException.ThrowIfNull(writer);
        ArgumentNullException.ThrowIfNull(edge);
        writer.WriteString("edge", edge.Id.ToString());
        writer.WriteString("from", edge.From.ToString());
        writer.WriteString("to", edge.To.ToString());
        writer.WriteString("type", edge.Type);
        PropertyJson.Write(writer, edge.Properties);
    }

    /// <summary>Writes a value with its kind.</summary>
    public static void WriteValue(Utf8JsonWriter writer, PropertyValue value)
    {
        ArgumentNullException.ThrowIfNull(writer);
        writer.WriteStartObject();
        PropertyJson.Write(writer, value);
        writer.WriteEndObject();
    }

    /// <summary>Reads the properties of an element: an object with a value for each key.</summary>
    /// <exception cref="FormatException">
    /// The JSON is not a valid property object, or exceeds a limit of <see cref="GraphLimits"/>.
    /// </exception>
    public static PropertyMap ReadProperties(JsonElement properties) => Read(properties, PropertyJson.Read);

    /// <summary>Reads a value: an object that names its kind, or a bare string, number or boolean.</summary>
    /// <exception cref="FormatException">The JSON is not a valid value, or exceeds a limit of <see cref="GraphLimits"/>.</exception>
    public static PropertyValue ReadValue(JsonElement value) => Read(value, PropertyJson.ReadValue);

    private static T Read<T>(JsonElement json, Func<JsonElement, T> read)
    {
        try
        {
            return read(json);
        }
        catch (Exception exception) when (exception is ArgumentException or InvalidOperationException or OverflowException)
        {
            throw new FormatException(exception.Message, exception);
        }
    }
}
