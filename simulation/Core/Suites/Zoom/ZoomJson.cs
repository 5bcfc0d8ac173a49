using System.Text.Json.Serialization;

namespace SimGraph.Simulation.Suites.Zoom;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    RespectNullableAnnotations = true,
    UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ZoomHead))]
[JsonSerializable(typeof(ZoomCall))]
internal sealed partial class ZoomJson : JsonSerializerContext;
