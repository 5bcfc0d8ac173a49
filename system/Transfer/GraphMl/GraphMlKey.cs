using System.Text.Json;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Transfer.Cells;

namespace SimGraph.Transfer.GraphMl;

/// <summary>A property that a GraphML file declares.</summary>
/// <param name="Id">The name by which data refers to the key.</param>
/// <param name="Name">The property.</param>
/// <param name="Kind">The format of its values.</param>
/// <param name="IsList">Whether each value is a JSON array of that kind, as APOC writes lists.</param>
/// <param name="Default">The value for elements that have none; null if there is no default.</param>
internal sealed record GraphMlKey(string Id, string Name, CellKind Kind, bool IsList = false, string? Default = null)
{
    /// <summary>The namespace that exports of SimGraph declare.</summary>
    public const string ExportSpace = "urn:simgraph:graphml";

    /// <summary>An export declares this namespace if each of its undirected edges stands for one in each direction.</summary>
    public const string PairsSpace = "urn:simgraph:graphml:pairs";

    /// <summary>The attribute in <see cref="ExportSpace"/> that marks keys whose values are JSON.</summary>
    public const string JsonMark = "json";

    /// <summary>Returns the kind for the name of a type, or null if the type is unknown.</summary>
    public static CellKind? KindOf(string type)
    {
        try
        {
            return type.Equals("integer", StringComparison.OrdinalIgnoreCase) ? CellKind.Integer : CellKinds.Of(type, type);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Parses a value. Returns null for an empty one, unless the values of the key are texts.</summary>
    /// <exception cref="FormatException">The value is not of the key's type.</exception>
    public PropertyValue? Read(string text) =>
        !IsList && Kind is CellKind.Text or CellKind.Texts ? CellValue.Read(Name, Kind, text)
        : string.IsNullOrWhiteSpace(text) ? null
        : IsList ? ReadList(text)
        : ReadOne(text);

    private PropertyValue ReadOne(string text) => CellValue.Read(Name, Kind, text.Trim());

    private PropertyValue ReadList(string text)
    {
        string[] items;
        try
        {
            using JsonFootprint footprint = JsonFootprint.OfValue(text);
            using JsonDocument list = JsonDocument.Parse(text);
            items = [.. list.RootElement.EnumerateArray().Select(ItemText)];
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            throw new FormatException($"property '{Name}': its key has attr.list, but the value is not a JSON array", exception);
        }

        return Kind switch
        {
            CellKind.Integer => PropertyValue.FromArray([.. items.Select(item => ReadOne(item).AsInt64())]),
            CellKind.Number => PropertyValue.FromArray([.. items.Select(item => ReadOne(item).AsFloat64())]),
            CellKind.Boolean => PropertyValue.FromArray([.. items.Select(item => ReadOne(item).AsBoolean())]),
            _ => PropertyValue.FromArray(items),
        };

        static string ItemText(JsonElement item) => item.ValueKind == JsonValueKind.String ? item.GetString()! : item.GetRawText();
    }
}
