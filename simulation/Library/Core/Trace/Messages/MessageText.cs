using System.Globalization;
using System.Text;
using static System.FormattableString;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>Makes the text of programs fit for display: short, without secrets and without control characters.</summary>
internal static class MessageText
{
    /// <summary>The number of bytes or characters of one value that are examined.</summary>
    public const int ExaminedMax = 2048;

    /// <summary>The length of a body or a value within a line.</summary>
    public const int ValueMax = 80;

    private const int LineMax = 200;
    private const int DetailMax = 1000;

    /// <summary>Returns one line of at most <paramref name="lengthMax"/> characters.</summary>
    public static string Line(string text, int lengthMax = LineMax) => Clean(text, lengthMax, keepsLines: false);

    /// <summary>Returns a few lines, for <see cref="TraceMessage.Detail"/>.</summary>
    public static string Lines(string text) => Clean(text, DetailMax, keepsLines: true);

    /// <summary>Decodes the beginning of the bytes as UTF-8.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes) => Encoding.UTF8.GetString(bytes[..Math.Min(bytes.Length, ExaminedMax)]);

    /// <summary>Decodes the beginning of the bytes, or returns null if they are not printable text.</summary>
    public static string? Printable(ReadOnlySpan<byte> bytes)
    {
        string text = Decode(bytes);
        text = bytes.Length >= ExaminedMax ? text.TrimEnd('\uFFFD') : text;
        return text.Any(c => c == '\uFFFD' || (char.IsControl(c) && c is not ('\r' or '\n' or '\t'))) ? null : text;
    }

    /// <summary>Returns a short form of a value if it is text, and otherwise its length.</summary>
    public static string Value(ReadOnlySpan<byte> bytes, long length) =>
        Printable(bytes) is { } text ? Value(text) : $"({Count(length, "byte")})";

    /// <summary>Returns a short form of a value: JSON as it is, and other text in quotes.</summary>
    public static string Value(string text) => text is ['{' or '[' or '"', ..] ? Line(text, ValueMax) : $"\"{Line(text, ValueMax)}\"";

    /// <summary>Returns text such as <c>1 row</c> or <c>2 rows</c>.</summary>
    public static string Count(long count, string noun) => Invariant($"{count} {noun}{(count == 1 ? string.Empty : "s")}");

    private static string Clean(string text, int lengthMax, bool keepsLines)
    {
        var clean = new StringBuilder(Math.Min(text.Length, lengthMax));
        foreach (Rune rune in Secrets.Hide(text[..Math.Min(text.Length, ExaminedMax)]).AsSpan().Trim().EnumerateRunes())
        {
            if (clean.Length >= lengthMax)
            {
                clean.Length = lengthMax - (char.IsHighSurrogate(clean[lengthMax - 4]) ? 4 : 3);
                return clean.Append("...").ToString();
            }

            if (rune.Value is > ' ' and <= '~')
            {
                clean.Append((char)rune.Value);
            }
            else if (keepsLines && rune.Value is '\n' or '\r')
            {
                clean.Append('\n', rune.Value == '\n' ? 1 : 0);
            }
            else if (Rune.IsWhiteSpace(rune))
            {
                clean.Append(' ', clean is [.., ' '] ? 0 : 1);
            }
            else
            {
                clean.Append(Rune.GetUnicodeCategory(rune) is UnicodeCategory.Control or UnicodeCategory.Format ? "?" : rune.ToString());
            }
        }

        return clean.ToString();
    }
}
