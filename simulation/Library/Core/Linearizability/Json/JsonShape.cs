using System.Text.Json;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>A requirement on a value.</summary>
/// <param name="Description">Names the accepted values in an error message.</param>
/// <param name="Accepts">Tests a value.</param>
internal sealed record JsonShape(string Description, Func<JsonDatum, bool> Accepts)
{
    public static JsonShape Any { get; } = new("a value", static _ => true);

    public static JsonShape NotNull { get; } = new("a value other than null", static value => !value.IsNull);

    public static JsonShape Pair { get; } = new("a value of the form [expected, new]", static value => value.Items.Count == 2);

    public static JsonShape List { get; } = new("an array as its value", static value => value.Kind == JsonValueKind.Array);

    public static JsonShape Truth { get; } =
        new("true or false as its value", static value => value.Kind is JsonValueKind.True or JsonValueKind.False);
}
