using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace SimGraph.Http.Json;

/// <summary>Parses JSON from a client, and reports the position and cause of any error.</summary>
internal static class JsonText
{
    private const string ReaderAdvice = " Change the reader options.";
    private const string PositionInMessage = " LineNumber:";
    private static readonly UTF8Encoding StrictUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>Parses a body; the caller disposes of the document.</summary>
    /// <exception cref="FormatException">The body is not valid JSON in UTF-8.</exception>
    public static JsonDocument Parse(ReadOnlyMemory<byte> text)
    {
        if (text.IsEmpty)
        {
            throw new FormatException("it is empty, but JSON is required");
        }

        if (text.Span.Contains((byte)0))
        {
            throw new FormatException("it has zero bytes, like UTF-16 without a byte order mark: save it as UTF-8");
        }

        if (!Utf8.IsValid(text.Span))
        {
            throw NoUtf8(text.Span);
        }

        try
        {
            return JsonDocument.Parse(text);
        }
        catch (JsonException exception)
        {
            string reason = exception.Message.Split(PositionInMessage)[0].Replace(ReaderAdvice, string.Empty, StringComparison.Ordinal);
            (long line, long at) = (exception.LineNumber ?? 0, exception.BytePositionInLine ?? 0);
            string cause = Cause(Rest(text.Span, line, at));
            throw new FormatException($"it is not JSON at line {line + 1}, byte {at + 1}: {reason}{cause}", exception);
        }
    }

    private static FormatException NoUtf8(ReadOnlySpan<byte> text)
    {
        try
        {
            StrictUtf8.GetCharCount(text);
            return new FormatException("it is not in UTF-8");
        }
        catch (DecoderFallbackException exception)
        {
            int at = exception.Index;
            return new FormatException($"it is not in UTF-8: byte {at + 1} is 0x{text[at]:X2}. Save it as UTF-8", exception);
        }
    }

    private static ReadOnlySpan<byte> Rest(ReadOnlySpan<byte> text, long line, long at)
    {
        for (; line > 0; line--)
        {
            text = text[(text.IndexOf((byte)'\n') + 1)..];
        }

        return text[(int)Math.Min(at, text.Length)..];
    }

    /// <summary>Returns a hint for the most common kinds of invalid JSON, or an empty string.</summary>
    private static string Cause(ReadOnlySpan<byte> rest)
    {
        if (rest.StartsWith("NaN"u8) || rest.StartsWith("Infinity"u8) || rest.StartsWith("-Infinity"u8))
        {
            return " JSON has no such number: use {\"float64\":\"NaN\"}, \"Infinity\" or \"-Infinity\".";
        }

        return rest.StartsWith("'"u8) || rest.StartsWith("\u2018"u8) || rest.StartsWith("\u201C"u8) || rest.StartsWith("\u201D"u8)
            ? " Strings and names go in straight double quotes."
            : string.Empty;
    }
}
