using System.Text.Json;
using System.Text.Json.Serialization;

namespace SimGraph.Rules.Routes;

/// <summary>Recordings, the state of soak sessions and the memory of a suite have a route as its text.</summary>
internal sealed class RouteJson : JsonConverter<Route>
{
    public override Route Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Route.Parse(reader.GetString()!);

    public override Route ReadAsPropertyName(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        Read(ref reader, typeToConvert, options);

    public override void Write(Utf8JsonWriter writer, Route value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());

    public override void WriteAsPropertyName(Utf8JsonWriter writer, Route value, JsonSerializerOptions options) =>
        writer.WritePropertyName(value.ToString());
}
