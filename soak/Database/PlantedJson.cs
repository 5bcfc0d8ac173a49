using System.Text.Json.Serialization;

namespace SimGraph.Soak.Database;

[JsonSourceGenerationOptions(
    WriteIndented = true,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PlantedDefect[]))]
[JsonSerializable(typeof(SortedDictionary<string, string>))]
internal sealed partial class PlantedJson : JsonSerializerContext;
