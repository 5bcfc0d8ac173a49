using System.Text.Json;
using System.Text.Json.Serialization;
using SimGraph.Simulation.Faults;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Serializes plans as JSON, for artifacts.</summary>
internal static class PlanText
{
    private static readonly JsonSerializerOptions Options = new()
    {
        Converters = { new FaultNames(), new JsonStringEnumConverter() },
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Writes a plan.</summary>
    public static string Write(object plan) => JsonSerializer.Serialize(plan, plan.GetType(), Options);

    /// <summary>Reads a plan.</summary>
    /// <exception cref="FormatException">The text is not a plan of this type.</exception>
    public static object Read(string text, Type type)
    {
        try
        {
            return JsonSerializer.Deserialize(text, type, Options) ?? throw new UsageException("there is no plan in it");
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException or (FormatException and not UsageException))
        {
            throw new UsageException($"its plan does not match this build ({type.Name}): {exception.Message}", exception);
        }
    }
}
