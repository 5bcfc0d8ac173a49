using System.Text;

namespace SimGraph.Properties.Storage.Trees;

/// <summary>
/// The keys that workloads use. Plans refer to them by number, the model as Latin-1 strings, and the tree as bytes. Strings and bytes sort
/// alike.
/// </summary>
internal static class TreeKeys
{
    /// <summary>Keys are numbered from 0 to this value, exclusive.</summary>
    public const int Count = 48;

    // Nested prefixes, prefixes at both ends of the order, and one that makes keys longer than small blocks.
    private static readonly string[] Prefixes = ["a", "ab", "abc", "\u00ff", "b" + new string('x', 150), "\0"];
    private static readonly string[] All =
        [.. Enumerable.Range(0, Count)
            .Select(static number => Prefixes[number % Prefixes.Length] + (char)('0' + (number / Prefixes.Length)))];

    public static string Of(int number) => All[number % Count];

    public static byte[] BytesOf(string key) => Encoding.Latin1.GetBytes(key);

    public static string TextOf(ReadOnlySpan<byte> key) => Encoding.Latin1.GetString(key);

    /// <summary>
    /// The prefix that a prefix deletion uses for this key: either the entire key, or the key without its last character.
    /// </summary>
    public static string PrefixOf(int number) => number % 2 == 0 || Of(number)[0] == '\u00ff' ? Of(number) : Of(number)[..^1];
}
