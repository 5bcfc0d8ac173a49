// In the output of a simulated program, a byte that is not UTF-8 appears in the form \xE9. An event of a history that contains one is
// reported as history.malformed.

using System.Buffers;
using System.Text;
using System.Text.Unicode;

namespace SimGraph.Simulation.TextFiles;

/// <summary>
/// Keeps bytes that are not UTF-8 inside a string, as Python's "surrogateescape" does: the byte 0xE9 becomes the unpaired surrogate U+DCE9,
/// which no valid text contains. So a format can ignore such a byte in a comment, refuse it in a value, and write it back unchanged.
/// </summary>
internal static class InvalidBytes
{
    private const char Zero = '\uDC00';
    private const char First = '\uDC80';
    private const char Last = '\uDCFF';

    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        if (Utf8.IsValid(bytes))
        {
            return Encoding.UTF8.GetString(bytes);
        }

        char[] text = new char[bytes.Length];
        int length = 0;
        while (true)
        {
            Utf8.ToUtf16(bytes, text.AsSpan(length), out int read, out int written, replaceInvalidSequences: false);
            length += written;
            if (read == bytes.Length)
            {
                return new string(text, 0, length);
            }

            text[length++] = (char)(Zero + bytes[read]);
            bytes = bytes[(read + 1)..];
        }
    }

    /// <summary>Returns the bytes from which <see cref="Decode"/> has made the text.</summary>
    public static byte[] Encode(ReadOnlySpan<char> text)
    {
        var bytes = new ArrayBufferWriter<byte>();
        for (int index = IndexIn(text); index >= 0; index = IndexIn(text))
        {
            Encoding.UTF8.GetBytes(text[..index], bytes);
            bytes.Write([(byte)(text[index] - Zero)]);
            text = text[(index + 1)..];
        }

        Encoding.UTF8.GetBytes(text, bytes);
        return bytes.WrittenSpan.ToArray();
    }

    /// <summary>Writes each invalid byte in the form <c>\xE9</c>, so that different bytes stay different in any output.</summary>
    public static string Reveal(string text)
    {
        if (IndexIn(text) < 0)
        {
            return text;
        }

        var shown = new StringBuilder();
        ReadOnlySpan<char> rest = text;
        for (int index = IndexIn(rest); index >= 0; index = IndexIn(rest))
        {
            shown.Append(rest[..index]).Append(@"\x").Append(HexOf(rest[index]));
            rest = rest[(index + 1)..];
        }

        return shown.Append(rest).ToString();
    }

    /// <summary>Returns the message about the first invalid byte in a part of a line; null if there is none.</summary>
    public static string? ProblemOf(ReadOnlySpan<char> text)
    {
        int index = IndexIn(text);
        return index < 0 ? null : $"this line is not text in UTF-8: it has the byte 0x{HexOf(text[index])}; save the file as UTF-8";
    }

    private static string HexOf(char kept) => Convert.ToHexString([(byte)(kept - Zero)]);

    private static int IndexIn(ReadOnlySpan<char> text)
    {
        for (int index = text.IndexOfAnyInRange(First, Last); index >= 0 && index < text.Length; index++)
        {
            bool isPaired = index > 0 && char.IsHighSurrogate(text[index - 1]);
            if (text[index] is >= First and <= Last && !isPaired)
            {
                return index;
            }
        }

        return -1;
    }
}
