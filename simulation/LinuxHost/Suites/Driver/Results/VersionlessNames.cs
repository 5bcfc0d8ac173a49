using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Suites.Driver.Results;

/// <summary>Removes the versions from the full names of assemblies, because many pipelines give each build its own.</summary>
internal static partial class VersionlessNames
{
    [GeneratedRegex(@", Version=[\d.]+(?=, Culture=)", RegexOptions.CultureInvariant)]
    private static partial Regex Version { get; }

    // As "Shop.Order, Shop, Version=1.0.0.0, Culture=neutral, PublicKeyToken=null". Brackets close the arguments of a generic type.
    [GeneratedRegex(@"\A[^\x00-\x1f]+, PublicKeyToken=(null|[0-9a-f]{16})[\[\]]*\z", RegexOptions.CultureInvariant)]
    private static partial Regex QualifiedName { get; }

    public static string RemoveFrom(string text) => Version.Replace(text, string.Empty);

    /// <summary>Returns the encoded arguments of an attribute as a text. Decoding them would need the assembly of each enum.</summary>
    public static string RemoveFromAttribute(byte[] blob)
    {
        string text = Encoding.Latin1.GetString(blob);
        if (!Version.IsMatch(text))
        {
            return text;
        }

        var result = new StringBuilder();
        for (int at = 0; at < blob.Length;)
        {
            // The encoded length of a name depends on its version, so it is left out too.
            (int start, int length) = StringAt(blob, at);
            bool isName = start + length <= blob.Length && QualifiedName.IsMatch(text.AsSpan(start, length));
            result.Append(isName ? $"\"{RemoveFrom(text.Substring(start, length))}\"" : text.AsSpan(at, 1));
            at = isName ? start + length : at + 1;
        }

        return result.ToString();
    }

    // A string follows its length, which has two bytes from 128 on (ECMA-335, II.23.2).
    private static (int Start, int Length) StringAt(byte[] blob, int at) =>
        blob[at] < 0x80 ? (at + 1, blob[at]) : (at + 2, ((blob[at] - 0x80) << 8) | blob.ElementAtOrDefault(at + 1));
}
