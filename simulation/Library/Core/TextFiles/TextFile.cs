using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.TextFiles;

/// <summary>Reads the text files of users: in UTF-8, or in the encoding of their byte order mark. The caller owns each stream.</summary>
internal static partial class TextFile
{
    // Stands for bytes that are not text, because the exception of a strict decoder has no line. Unicode reserves U+FDD0 for such uses.
    private const string Invalid = "\uFFFD\uFDD0";

    // After `cat a b`, a later line begins with a byte order mark too.
    [GeneratedRegex(@"(\r\n?|\n)\uFEFF*")]
    public static partial Regex LineBreak();

    /// <summary>Reads the lines as they are needed.</summary>
    /// <exception cref="UsageException">A line is not text.</exception>
    public static IEnumerable<string> Lines(Stream stream, string name)
    {
        using StreamReader reader = Open(stream);
        for (int number = 1; reader.ReadLine() is { } line; number++)
        {
            bool isText = IsText(line) && FitsMark(line, reader.CurrentEncoding);
            yield return isText ? line.TrimStart('\uFEFF') : throw NotText($"{name}:{number}");
        }
    }

    /// <summary>Returns the text with line feeds as line breaks.</summary>
    /// <exception cref="UsageException">A line is not text.</exception>
    public static string Read(byte[] content, string name) => string.Join('\n', Checked(Decode(content, name).Text, name, IsText));

    /// <summary>Refuses nothing in UTF-8. The caller applies <see cref="IsText"/> to the parts that matter.</summary>
    public static (string Text, Encoding Encoding) Decode(byte[] content, string name)
    {
        using StreamReader reader = Open(new MemoryStream(content));
        string text = reader.ReadToEnd();
        Checked(text, name, line => FitsMark(line, reader.CurrentEncoding));
        return (text, reader.CurrentEncoding);
    }

    public static string[] Split(string text) => LineBreak().Replace(text.TrimStart('\uFEFF'), "\n").Split('\n');

    /// <summary>UTF-16 without a byte order mark is valid UTF-8 with many zeros.</summary>
    public static bool IsText(string text) => !text.Contains(Invalid, StringComparison.Ordinal) && !text.Contains('\0');

    public static UsageException NotText(string place) => new($"{place}: this line is not text in UTF-8; save the file as UTF-8");

    private static string[] Checked(string text, string name, Predicate<string> isText)
    {
        string[] lines = Split(text);
        return Array.FindIndex(lines, line => !isText(line)) is >= 0 and var wrong ? throw NotText($"{name}:{wrong + 1}") : lines;
    }

    private static StreamReader Open(Stream stream) => new(
        stream, Encoding.GetEncoding("utf-8", EncoderFallback.ReplacementFallback, new DecoderReplacementFallback(Invalid)),
        leaveOpen: true);

    // After a mark of UTF-16 or UTF-32, the reader replaces invalid bytes with U+FFFD. A line that a program has appended in UTF-8 may be
    // valid UTF-16, but then its line feed is the second byte of a character.
    private static bool FitsMark(string line, Encoding encoding) => encoding is UTF8Encoding
        || !(line.Contains('\uFFFD') || HiddenLineFeed().IsMatch(Encoding.Latin1.GetString(encoding.GetBytes(line))));

    [GeneratedRegex(@"^(..)*?[^\0\n]{3}\n", RegexOptions.Singleline)]
    private static partial Regex HiddenLineFeed();
}
