using System.Text.Json;
using SimGraph.Simulation.Linearizability.Formats;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>One line of a history in JSON (docs/formats.md).</summary>
/// <param name="Process">The value of <c>process</c>.</param>
/// <param name="Origin">The machine and the boot that the simulator has added, as they follow the process in a report; or empty.</param>
/// <param name="Type">The value of <c>type</c>.</param>
/// <param name="Function">The value of <c>f</c>.</param>
/// <param name="Key">Null if the line has no key.</param>
/// <param name="Value">Null if the line has no value.</param>
internal sealed record JsonEvent(JsonDatum Process, string Origin, string Type, string Function, string? Key, JsonDatum? Value)
{
    /// <exception cref="HistoryFormatException">The line is malformed.</exception>
    public static JsonEvent Parse(int number, string line)
    {
        try
        {
            // The events may be the items of an array, one on each line.
            using var document = JsonDocument.Parse(line.TrimEnd().TrimEnd(',', ']'));
            JsonElement root = document.RootElement;
            JsonDatum? process = Member(root, "process");
            JsonDatum? key = Member(root, "key");
            string boot = Member(root, "boot") is { Text: not "1" and var count } ? $" after boot {count}" : string.Empty;
            return new JsonEvent(
                process is { Kind: JsonValueKind.Number or JsonValueKind.String } ? process
                    : throw new HistoryFormatException(number, "\"process\" is missing, or neither a number nor a string"),
                Member(root, "machine") is { } machine ? $" on {machine.Plain}{boot}" : string.Empty,
                Word(number, root, "type"),
                Word(number, root, "f"),
                key is null or { IsNull: true } ? null : key.Plain,
                Member(root, "value"));
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            string reason = exception.Message.Split(" LineNumber:")[0].TrimEnd('.');
            throw new HistoryFormatException(
                number, $"the line is not valid JSON with one whole event: {reason}{LookAlikes.HintFor(line)}");
        }
    }

    /// <summary>Serializers write the properties of a C# record with capital letters.</summary>
    public static bool IsName(string name, string wanted) => name.Equals(wanted, StringComparison.OrdinalIgnoreCase);

    /// <summary>Serializers write the members of an enum as "Invoke" or "INVOKE", and a keyword of Clojure as ":invoke".</summary>
    public static string WordOf(string written) => written.Trim().TrimStart(':').ToLowerInvariant();

    private static JsonDatum? Member(JsonElement root, string name) =>
        root.EnumerateObject().Where(member => IsName(member.Name, name)).Select(static one => JsonDatum.Of(one.Value)).FirstOrDefault();

    private static string Word(int number, JsonElement root, string name) => Member(root, name) switch
    {
        { Kind: JsonValueKind.String } word => WordOf(word.Plain),
        { Kind: JsonValueKind.Number } => throw new HistoryFormatException(
            number, $"\"{name}\" is a number; write the name of an enum's member, for example with JsonStringEnumConverter"),
        _ => throw new HistoryFormatException(number, $"\"{name}\" is missing, or not a string"),
    };
}
