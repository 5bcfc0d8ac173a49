using System.Globalization;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Trace.Messages;

/// <summary>A text without the escapes of URLs, JSON, HTML and SQL, whose characters know their positions in the original.</summary>
internal sealed partial class UnescapedText(string text, List<int>? origins = null)
{
    public string Text => text;

    [GeneratedRegex("""
        %[0-7][0-9a-fA-F] | %[c-fC-F][0-9a-fA-F](?:%[89abAB][0-9a-fA-F]){1,3} | \\u[0-9a-fA-F]{4} | \\["'/\\] | &\#?\w{2,6}; | ''
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Escape { get; }

    /// <summary>Also accepts the length of the text.</summary>
    public int OriginOf(int index) => origins?[index] ?? index;

    /// <summary>Removes one level of escapes. Returns null if there is none.</summary>
    public UnescapedText? Unescape()
    {
        if (!Escape.IsMatch(text))
        {
            return null;
        }

        var plain = new StringBuilder(text.Length);
        List<int> positions = new(text.Length + 1);
        int next = 0;
        foreach (ValueMatch escape in Escape.EnumerateMatches(text))
        {
            CopyUpTo(escape.Index);
            string decoded = Decode(text.Substring(escape.Index, escape.Length));
            plain.Append(decoded);
            positions.AddRange(Enumerable.Repeat(OriginOf(next), decoded.Length));
            next += escape.Length;
        }

        CopyUpTo(text.Length);
        positions.Add(OriginOf(next));
        return new UnescapedText(plain.ToString(), positions);

        void CopyUpTo(int end)
        {
            for (; next < end; next++)
            {
                plain.Append(text[next]);
                positions.Add(OriginOf(next));
            }
        }
    }

    private static string Decode(string escape) => escape switch
    {
        ['%', ..] => Uri.UnescapeDataString(escape),
        ['&', ..] => WebUtility.HtmlDecode(escape),
        ['\\', 'u', .. var code] => $"{(char)int.Parse(code, NumberStyles.HexNumber, CultureInfo.InvariantCulture)}",
        _ => escape[1..],
    };
}
