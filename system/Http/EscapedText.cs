// System.Text.Json parses an escaped unpaired surrogate, but throws when the string is read. Checking up front turns that into a proper
// error response.

using System.Text.Json;

namespace SimGraph.Http;

/// <summary>Checks the escape sequences of JSON that came from a client.</summary>
internal static class EscapedText
{
    /// <summary>
    /// Refuses property names and strings that are not valid Unicode. Malformed JSON passes, because the parser reports it later.
    /// </summary>
    /// <exception cref="HttpProblemException">A name or string contains an unpaired surrogate.</exception>
    public static void Check(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf("\\ud"u8) < 0 && json.IndexOf("\\uD"u8) < 0)
        {
            return;
        }

        var reader = new Utf8JsonReader(json);
        try
        {
            while (reader.Read())
            {
                if (reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName)
                {
                    reader.GetString();
                }
            }
        }
        catch (JsonException)
        {
            // Malformed JSON is reported by the parser.
        }
        catch (InvalidOperationException)
        {
            string where = $"the text at byte {reader.TokenStartIndex} of the JSON";
            throw HttpProblemException.BadRequest($"{where} has half of a surrogate pair, such as \\ud800, which is not a character");
        }
    }
}
