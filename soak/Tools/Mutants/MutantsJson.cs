using System.Text.Json.Serialization;

namespace SimGraph.Soak.Tools.Mutants;

[JsonSourceGenerationOptions(
    WriteIndented = true,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(PlantedDefect[]))]
[JsonSerializable(typeof(SortedDictionary<string, string>))]
internal sealed partial class MutantsJson : JsonSerializerContext;
