using System.Text;

namespace SimGraph.Simulation.TextFiles;

/// <summary>How a line was saved, so that a command can save the file in the same way.</summary>
/// <param name="Encoding">One of <see cref="TextEncodings"/>.</param>
/// <param name="HasMark">Whether a byte order mark precedes the line.</param>
/// <param name="LineBreak">Empty if the file ends without one.</param>
internal readonly record struct TextStyle(Encoding Encoding, bool HasMark, string LineBreak)
{
    public static TextStyle Default { get; } = new(TextEncodings.Utf8, HasMark: false, "\n");

    /// <summary>Returns the content of a file in this style.</summary>
    /// <param name="text">Text with line feeds. Only UTF-8 can hold <see cref="InvalidBytes"/>.</param>
    public byte[] Encode(string text)
    {
        string saved = LineBreak.Length == 0 ? text : text.Replace("\n", LineBreak, StringComparison.Ordinal);
        byte[] content = Encoding == TextEncodings.Utf8 ? InvalidBytes.Encode(saved) : Encoding.GetBytes(saved);
        return HasMark ? [.. Encoding.Preamble, .. content] : content;
    }
}
