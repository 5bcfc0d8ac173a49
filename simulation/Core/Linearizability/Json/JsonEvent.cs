using System.Text;
using System.Text.Json;
using SimGraph.Simulation.Linearizability.Formats;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>One line of a history in JSON (docs/reference/histories.md).</summary>
/// <param name="Process">The value of <c>process</c>.</param>
/// <param name="Origin">The machine and the boot that the simulator has added, as they follow the process in a report; or empty.</param>
/// <param name="Type">The value of <c>type</c>.</param>
/// <param name="Function">The value of <c>f</c>.</param>
/// <param name="Key">Null if the line has no key.</param>
/// <param name="Value">Null if the line has no value.</param>
internal sealed record JsonEvent(JsonDatum Process, string Origin, string Type, string Function, string? Key, JsonDatum? Value)
{
    /// <summary>
    /// Tells history lines from other output, such as logs in JSON. A line counts if its well-formed start looks like an event, so that a
    /// damaged event is an error instead of a gap in the history.
    /// </summary>
    public static bool IsEvent(string line)
    {
        if (line.AsSpan().TrimStart() is not ['{', .. var rest] || rest.TrimStart() is not ['"', ..])
        {
            return false;
        }

        (bool hasProcess, bool hasFunction, string? type) = (false, false, null);
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(line.TrimStart()));
        try
        {
            reader.Read();
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                string name = reader.GetString()!;
                hasProcess |= Is(name, "process");
                hasFunction |= Is(name, "f");
                reader.Read();
                type = !Is(name, "type") ? type : reader.TokenType == JsonTokenType.String ? reader.GetString() : string.Empty;
                reader.Skip();
            }
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return hasProcess || hasFunction || type is "invoke" or "ok" or "fail";
        }

        // Logs also have lines with a process and the type "info".
        return type == "invoke" || (hasFunction && (hasProcess || type is not null)) || (hasProcess && type is "ok" or "fail");
    }

    /// <exception cref="HistoryFormatException">The line is malformed.</exception>
    public static JsonEvent Parse(int number, string line)
    {
        try
        {
            using var document = JsonDocument.Parse(line);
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
            throw new HistoryFormatException(number, $"the line is not valid JSON: {exception.Message.Split(" LineNumber:")[0]}");
        }
    }

    // Serializers write the properties of a C# record with capital letters.
    private static bool Is(string name, string wanted) => name.Equals(wanted, StringComparison.OrdinalIgnoreCase);

    private static JsonDatum? Member(JsonElement root, string name) =>
        root.EnumerateObject().Where(member => Is(member.Name, name)).Select(static member => JsonDatum.Of(member.Value)).FirstOrDefault();

    private static string Word(int number, JsonElement root, string name) => Member(root, name) is { Kind: JsonValueKind.String } word
        ? word.Plain : throw new HistoryFormatException(number, $"\"{name}\" is missing, or not a string");
}
