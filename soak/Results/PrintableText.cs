using System.Text;

namespace SimGraph.Soak.Results;

/// <summary>Replaces what neither XML nor a terminal can take.</summary>
internal static class PrintableText
{
    /// <summary>Enumerating runes also replaces unpaired surrogates.</summary>
    public static string Of(string text) => string.Concat(text.ReplaceLineEndings("\n").EnumerateRunes().Select(
        static letter => (Rune.IsControl(letter) && letter.Value is not ('\n' or '\t')) || letter.Value is 0xFFFE or 0xFFFF
            ? Rune.ReplacementChar : letter));
}
