using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Simulation.Trace.Messages;

// Programs and decoders escape and shorten texts before the driver sees them. Encoders differ in what they escape, so the text is
// unescaped, instead of listing each spelling of a secret. An index of short substrings finds the pieces that a cut has left.
/// <summary>Finds known secrets in a text, also if they are escaped, encoded as Base64 or cut off. Thread-safe.</summary>
internal sealed partial class SecretSearch
{
    /// <summary>The length of the shortest secret or piece that is found.</summary>
    public const int LengthMin = 6;

    // For example, a URL within JSON within an SQL literal.
    private const int EscapeLevelsMax = 3;

    private readonly Dictionary<string, List<Occurrence>> _index = new(StringComparer.Ordinal);

    public SecretSearch(IEnumerable<string> secrets)
    {
        foreach (string form in secrets.SelectMany(FormsOf).Distinct())
        {
            for (int offset = 0; offset + LengthMin <= form.Length; offset++)
            {
                string key = form.Substring(offset, LengthMin);
                _index.TryAdd(key, []);
                _index[key].Add(new Occurrence(form, offset));
            }
        }
    }

    // A word with a number at one end, such as "Shop2024", is not random.
    [GeneratedRegex("(?=[A-Za-z0-9]{8})(?:[A-Za-z]{1,40}[0-9]{1,40}[A-Za-z]|[0-9]{1,40}[A-Za-z]{1,40}[0-9])")]
    private static partial Regex Random { get; }

    // The cut may be within an escape. xunit has middle dots after the closing quote.
    [GeneratedRegex("""^(?:[%\\&][\w#]{0,5})?["']?(?:\.\.\.|…|···)""")]
    private static partial Regex CutAfter { get; }

    /// <summary>Whether a text has a run of at least eight mixed letters and digits, as generated keys do.</summary>
    public static bool LooksRandom(ReadOnlySpan<char> text) => Random.IsMatch(text);

    /// <summary>Replaces each secret with the text that <paramref name="mask"/> returns for its length.</summary>
    public string Replace(string text, Func<int, string> mask)
    {
        bool[]? isSecret = null;
        UnescapedText? view = _index.Count == 0 || text.Length < LengthMin ? null : new(text);
        for (int level = 0; view is not null && level <= EscapeLevelsMax; level++, view = view.Unescape())
        {
            foreach ((int start, int end) in Find(view.Text))
            {
                (isSecret ??= new bool[text.Length + 1]).AsSpan(view.OriginOf(start)..view.OriginOf(end)).Fill(true);
            }
        }

        if (isSecret is null)
        {
            return text;
        }

        var result = new StringBuilder(text.Length);
        for (int start = 0, end; start < text.Length; start = end)
        {
            end = Array.IndexOf(isSecret, !isSecret[start], start) is >= 0 and var change ? change : text.Length;
            result.Append(isSecret[start] ? mask(end - start) : text.AsSpan(start..end));
        }

        return result.ToString();
    }

    private static IEnumerable<string> FormsOf(string secret)
    {
        // Each character of a payload stands for a byte. Within longer data, such as a Basic login, Base64 has three alignments.
        byte[] bytes = Encoding.UTF8.GetBytes(secret);
        return
        [
            secret, secret.Replace(' ', '+'), new UnescapedText(secret).Unescape()?.Text ?? secret, Encoding.Latin1.GetString(bytes),
            .. from skipped in Enumerable.Range(0, 3) select Convert.ToBase64String(bytes, skipped, (bytes.Length - skipped) / 3 * 3),
        ];
    }

    // Other values share words with a secret, so a piece counts only next to an ellipsis, or if it is a random word of its own.
    private static bool IsSecret(string text, int start, int end, Occurrence found)
    {
        ReadOnlySpan<char> before = text.AsSpan(0, start), after = text.AsSpan(end);
        bool hasStart = found.Offset == 0 || before.TrimEnd('"') is [.., '…' or '·'] or [.., '.', '.', '.'];
        bool hasEnd = found.Offset + end - start == found.Form.Length || CutAfter.IsMatch(after);
        bool beginsWord = hasStart || before is [] || !char.IsAsciiLetterOrDigit(before[^1]);
        bool endsWord = hasEnd || after is [] || !char.IsAsciiLetterOrDigit(after[0]);
        bool isWholeOrCutOff = hasStart && hasEnd;
        bool isSeparateWord = beginsWord && endsWord;
        return isWholeOrCutOff || (isSeparateWord && LooksRandom(text.AsSpan(start..end)));
    }

    private List<(int Start, int End)> Find(string text)
    {
        List<(int, int)> pieces = [];
        var index = _index.GetAlternateLookup<ReadOnlySpan<char>>();
        for (int start = 0; start + LengthMin <= text.Length; start++)
        {
            if (!index.TryGetValue(text.AsSpan(start, LengthMin), out List<Occurrence>? occurrences))
            {
                continue;
            }

            foreach (Occurrence found in occurrences)
            {
                bool continuesPiece = start > 0 && found.Offset > 0 && text[start - 1] == found.Form[found.Offset - 1];
                int end = continuesPiece ? start : start + text.AsSpan(start).CommonPrefixLength(found.Form.AsSpan(found.Offset));
                if (!continuesPiece && IsSecret(text, start, end, found))
                {
                    pieces.Add((start, end));
                }
            }
        }

        return pieces;
    }

    private sealed record Occurrence(string Form, int Offset);
}
