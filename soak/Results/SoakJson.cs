using System.Text.Json.Serialization;

namespace SimGraph.Soak.Results;

[JsonSourceGenerationOptions(
    WriteIndented = true,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(RunSummary))]
[JsonSerializable(typeof(ShrinkSummary))]
internal sealed partial class SoakJson : JsonSerializerContext;
