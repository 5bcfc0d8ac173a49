using System.Buffers;
using System.Text;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Recognizes the encodings of Unicode by the first bytes of a line. All of them throw instead of replacing a character.</summary>
internal static class TextEncodings
{
    /// <summary>The number of bytes that <see cref="Recognize"/> needs, unless the file ends earlier.</summary>
    public const int SampleBytes = 16;

    public static readonly Encoding Utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    private static readonly Encoding Utf16 = new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true);
    private static readonly Encoding Utf16Big = new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true);
    private static readonly Encoding Utf32 = new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true);
    private static readonly Encoding Utf32Big = new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true);

    // The mark of UTF-32 begins with that of UTF-16, so it comes first.
    private static readonly Encoding[] All = [Utf8, Utf32, Utf32Big, Utf16, Utf16Big];

    /// <summary>Returns the encoding whose byte order mark begins the bytes; null if there is none.</summary>
    public static Encoding? OfMark(ReadOnlySpan<byte> start)
    {
        foreach (Encoding encoding in All)
        {
            if (start.StartsWith(encoding.Preamble))
            {
                return encoding;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the encoding of a line without a mark. It differs from that of the previous line if, for example, <c>&gt;&gt;</c> of Windows
    /// PowerShell has appended UTF-16 to a file in UTF-8. The zero bytes of ASCII characters show that.
    /// </summary>
    public static Encoding Recognize(ReadOnlySpan<byte> start, Encoding previous)
    {
        if (previous != Utf8)
        {
            return IsPlainUtf8(start) ? Utf8 : previous;
        }

        return start switch
        {
            [not 0, 0, 0, 0, ..] => Utf32,
            [0, 0, 0, not 0, ..] => Utf32Big,
            [not 0, 0, not 0, 0, ..] => Utf16,
            [0, not 0, 0, not 0, ..] => Utf16Big,
            _ => Utf8,
        };
    }

    /// <summary>Whether at most <see cref="SampleBytes"/> bytes are text in UTF-8. Their last character may be cut off.</summary>
    public static bool IsPlainUtf8(ReadOnlySpan<byte> start)
    {
        foreach (byte value in start)
        {
            if (value < ' ' && (char)value is not ('\t' or '\n' or '\r' or '\e'))
            {
                return false;
            }
        }

        Span<char> text = stackalloc char[SampleBytes];
        OperationStatus status =
            System.Text.Unicode.Utf8.ToUtf16(start, text, out _, out _, replaceInvalidSequences: false, isFinalBlock: false);
        return status != OperationStatus.InvalidData;
    }
}
