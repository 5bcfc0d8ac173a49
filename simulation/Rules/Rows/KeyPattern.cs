using System.Text.RegularExpressions;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Rules.Rows;

/// <summary>Divides a key such as <c>cart:7:items</c> into its table, <c>cart:*:items</c>, and its row, <c>7</c>.</summary>
internal static partial class KeyPattern
{
    private const string Any = "*";

    // Digits and addresses occur in identifiers. A long token may lack them by chance.
    [GeneratedRegex(@"[\d@]|[A-Za-z]{32}")]
    private static partial Regex Variable();

    // Keys without colons begin with words too: product_7, or a prefix directly before a GUID.
    [GeneratedRegex(@"^\D*?(?=[\da-fA-F]{8}(?:-[\da-fA-F]{4}){4})|^(?:[A-Za-z]{1,31}[_./|-])*")]
    private static partial Regex Prefix();

    public static (string Pattern, string Row) Split(string key)
    {
        string[] segments = key.Split(':');
        List<string> variables = [];
        for (int i = 0; i < segments.Length; i++)
        {
            // Patterns appear in titles and baselines, which must not have the secret in a key such as token:abc.
            bool isSecret = i > 0 && Secrets.AreMentionedIn(segments[i - 1]);
            if (isSecret || Variable().IsMatch(segments[i]))
            {
                int kept = i == 0 ? Prefix().Match(segments[i]).Length : 0;
                variables.Add(segments[i][kept..]);
                segments[i] = segments[i][..kept] + Any;
            }
        }

        return (string.Join(':', segments), string.Join(':', variables));
    }

    /// <summary>Whether a pattern covers another, as <c>link:*</c> covers <c>link:abc</c>.</summary>
    public static bool Covers(string pattern, string other)
    {
        string[] own = pattern.Split(':'), others = other.Split(':');
        return own.Length == others.Length && own.Zip(others).All(static pair =>
            pair.First is [.. var prefix, '*'] ? pair.Second.StartsWith(prefix, StringComparison.Ordinal) : pair.First == pair.Second);
    }
}
