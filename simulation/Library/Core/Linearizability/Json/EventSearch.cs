using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Linearizability.Json;

/// <summary>
/// Tells the events of a history from other output, such as logs in JSON. Whatever looks like a part of an event counts as one, so that a
/// damaged event is an error instead of a gap in the history.
/// </summary>
internal static partial class EventSearch
{
    // A member that only an event has. It is left over if the start of an event is cut off, if its quotes are wrong, or if it has
    // several lines.
    [GeneratedRegex(
        """["'\u2018-\u201F] (?: f ["'\u2018-\u201F] \s*:\s* ["'\u2018-\u201F] | type ["'\u2018-\u201F] \s*:\s* .invoke\b )""",
        RegexOptions.IgnorePatternWhitespace | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Fragment { get; }

    /// <summary>
    /// Returns the index at which the event of a line begins, after any other text; -1 if the line has none. For a fragment of an event it
    /// is 0, so that parsing the line fails.
    /// </summary>
    public static int StartIn(string line)
    {
        ReadOnlySpan<byte> bytes = Encoding.UTF8.GetBytes(line);
        int afterObjects = 0;
        for (int next = 0; bytes[next..].IndexOf((byte)'{') is >= 0 and var distance;)
        {
            int start = next + distance;
            if (IsEvent(bytes[start..], out int length))
            {
                return Encoding.UTF8.GetCharCount(bytes[..start]);
            }

            if (length == 0)
            {
                next = start + 1;
                continue;
            }

            if (HasFragment(bytes[afterObjects..start]))
            {
                return 0;
            }

            // What a complete object contains is no event: a log in JSON may quote one.
            next = afterObjects = start + length;
        }

        return HasFragment(bytes[afterObjects..]) ? 0 : -1;
    }

    private static bool HasFragment(ReadOnlySpan<byte> text) => Fragment.IsMatch(Encoding.UTF8.GetString(text));

    /// <param name="json">Begins with a brace.</param>
    /// <param name="length">The length of the object; 0 if it is malformed.</param>
    private static bool IsEvent(ReadOnlySpan<byte> json, out int length)
    {
        length = 0;
        if (json[1..].TrimStart(" \t"u8) is not [(byte)'"', ..])
        {
            return false;
        }

        (bool hasProcess, bool hasFunction, string? type) = (false, false, null);
        var reader = new Utf8JsonReader(json);
        try
        {
            reader.Read();
            while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
            {
                string name = reader.GetString()!;
                hasProcess |= JsonEvent.IsName(name, "process");
                hasFunction |= JsonEvent.IsName(name, "f");
                reader.Read();
                if (JsonEvent.IsName(name, "type"))
                {
                    type = reader.TokenType == JsonTokenType.String ? JsonEvent.WordOf(reader.GetString()!) : string.Empty;
                }

                reader.Skip();
            }
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return hasProcess || hasFunction || type is "invoke" or "ok" or "fail";
        }

        length = (int)reader.BytesConsumed;
        bool namesOperation = hasFunction && (hasProcess || type is not null);

        // The type "info" is no sign of a completion, because ordinary logs also have lines with it and a process.
        bool isCompletion = hasProcess && type is "ok" or "fail";
        return type == "invoke" || namesOperation || isCompletion;
    }
}
