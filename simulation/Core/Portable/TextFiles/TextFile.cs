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
            yield return IsText(line) ? line.TrimStart('\uFEFF') : throw NotText($"{name}:{number}");
        }
    }

    /// <summary>Returns the text with line feeds as line breaks.</summary>
    /// <exception cref="UsageException">A line is not text.</exception>
    public static string Read(byte[] content, string name)
    {
        string[] lines = Split(Decode(content).Text);
        int wrong = Array.FindIndex(lines, static line => !IsText(line));
        return wrong < 0 ? string.Join('\n', lines) : throw NotText($"{name}:{wrong + 1}");
    }

    /// <summary>Refuses nothing. The caller applies <see cref="IsText"/> to the parts that matter.</summary>
    public static (string Text, Encoding Encoding) Decode(byte[] content)
    {
        using StreamReader reader = Open(new MemoryStream(content));
        return (reader.ReadToEnd(), reader.CurrentEncoding);
    }

    public static string[] Split(string text) => LineBreak().Replace(text.TrimStart('\uFEFF'), "\n").Split('\n');

    /// <summary>UTF-16 without a byte order mark is valid UTF-8 with many zeros.</summary>
    public static bool IsText(string text) => !text.Contains(Invalid, StringComparison.Ordinal) && !text.Contains('\0');

    public static UsageException NotText(string place) => new($"{place}: this line is not text in UTF-8; save the file as UTF-8");

    private static StreamReader Open(Stream stream)
    {
        StreamReader reader = ReaderFor(Encoding.UTF8);
        if (!stream.CanSeek)
        {
            return reader;
        }

        // A reader forgets the fallback when it switches to the encoding of a byte order mark.
        long start = stream.Position;
        reader.Peek();
        stream.Position = start;
        return ReaderFor(reader.CurrentEncoding);

        StreamReader ReaderFor(Encoding encoding) => new(
            stream, Encoding.GetEncoding(encoding.CodePage, EncoderFallback.ReplacementFallback, new DecoderReplacementFallback(Invalid)),
            leaveOpen: true);
    }
}
