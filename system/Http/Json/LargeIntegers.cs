using System.Buffers;
using System.Text.Json;

namespace SimGraph.Http.Json;

/// <summary>Writes integers that JavaScript would round as strings, for clients that prefer it (RFC 7240).</summary>
internal static class LargeIntegers
{
    private const string Preference = "large-integers=strings";
    private const long SafeMax = (1L << 53) - 1;

    /// <summary>Converts complete JSON values to the form that the client requested.</summary>
    public static ReadOnlyMemory<byte> AsPreferred(IHttpExchange exchange, ReadOnlyMemory<byte> json) =>
        !json.IsEmpty && AreQuoted(exchange) ? Quote(json.Span) : json;

    /// <summary>The multiple of its size that the buffer of a response reserves, with room for the converted copy.</summary>
    public static int CopiesFor(IHttpExchange exchange) => AreQuoted(exchange) ? 4 : 2;

    private static bool AreQuoted(IHttpExchange exchange) =>
        exchange.Header("Prefer")?.Contains(Preference, StringComparison.OrdinalIgnoreCase) is true;

    private static ReadOnlyMemory<byte> Quote(ReadOnlySpan<byte> json)
    {
        var quoted = new ArrayBufferWriter<byte>(json.Length);
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { AllowMultipleValues = true });
        int copied = 0;
        bool isInteger = false;
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.PropertyName)
            {
                // A large float64 has no decimal point either. "value" is the result of an increment.
                isInteger = reader.ValueTextEquals("int64"u8) || reader.ValueTextEquals("int64s"u8) || reader.ValueTextEquals("value"u8);
            }
            else if (isInteger && reader.TokenType == JsonTokenType.Number && reader.TryGetInt64(out long number)
                && number is > SafeMax or < -SafeMax)
            {
                quoted.Write(json[copied..(int)reader.TokenStartIndex]);
                quoted.Write("\""u8);
                quoted.Write(reader.ValueSpan);
                quoted.Write("\""u8);
                copied = (int)reader.TokenStartIndex + reader.ValueSpan.Length;
            }
        }

        quoted.Write(json[copied..]);
        return quoted.WrittenMemory;
    }
}
