using System.Text;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Viewer;

/// <summary>The table through which all text reaches a page. It stores each text once, without secrets.</summary>
internal sealed class PageStrings
{
    public const int LengthMax = 16_000;
    private readonly Dictionary<(string, int), int> _positions = [];
    private readonly List<string> _texts = [string.Empty];

    public IReadOnlyList<string> Texts => _texts;

    /// <summary>Hides secrets, shortens the text, and replaces characters that are invisible or that reorder their neighbours.</summary>
    public static string Clean(string text) => Clean(text, LengthMax);

    /// <summary>Returns the position of a text in the table; 0 for none.</summary>
    public int Add(string? text, int lengthMax = LengthMax)
    {
        if (string.IsNullOrEmpty(text))
        {
            return 0;
        }

        if (!_positions.TryGetValue((text, lengthMax), out int position))
        {
            _positions[(text, lengthMax)] = position = _texts.Count;
            _texts.Add(Clean(text, lengthMax));
        }

        return position;
    }

    private static string Clean(string text, int lengthMax)
    {
        // Hiding comes first, because a secret that is cut off may no longer be recognized.
        text = Secrets.Hide(text);
        text = text.Length > lengthMax ? $"{text.AsSpan(0, lengthMax)}…" : text;
        if (!text.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            return text;
        }

        var clean = new StringBuilder(text.Length);
        foreach (Rune rune in text.ReplaceLineEndings("\n").EnumerateRunes())
        {
            bool reorders = rune.Value is (>= 0x202A and <= 0x202E) or (>= 0x2066 and <= 0x2069) or 0xFFFE or 0xFFFF;
            clean.Append(reorders || (Rune.IsControl(rune) && rune.Value is not ('\n' or '\t')) ? Rune.ReplacementChar : rune);
        }

        return clean.ToString();
    }
}
