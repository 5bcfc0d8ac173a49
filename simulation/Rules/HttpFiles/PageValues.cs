using System.Net;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

// These values only suggest inputs, so patterns for the HTML that Razor writes suffice. A parser would have to be loaded into every run.
/// <summary>Finds the keys that a page or a redirect offers: in its addresses, its hidden fields and its lists of options.</summary>
internal static partial class PageValues
{
    // The segment before the action names the row, as in /Books/Edit/7, /Admin/Books/Edit?id=7 and /Books/7.
    [GeneratedRegex("""
        (?:href|action)="(?:\w+://[^/"]+)?(?:/\w+)*?/(?<name>[a-z]\w*)(?:/[a-z]\w*)?(?:/|\?id=)(?<value>\d+|[\da-f-]{24,36})["&?]
        """, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Link();

    [GeneratedRegex("""<input(?=[^<>]*\stype="hidden")(?=[^<>]*\sname="(?<name>[A-Za-z][\w.]*)")[^<>]*\svalue="(?<value>[^"]+)["]""")]
    private static partial Regex HiddenField();

    [GeneratedRegex("""<select[^<>]*\sname="(?<name>[\w.]+)"(?:(?!</select)[\s\S]){0,2000}?\svalue="(?!0")(?<value>[^"]+)["]""")]
    private static partial Regex FirstOption();

    /// <summary>Lists parts such as <c>link.Books</c> and <c>field.Book.AuthorId</c>, each with its first value.</summary>
    public static IEnumerable<(string Part, string Value)> Of(HttpMessage response)
    {
        string html = string.Concat(response.ValuesOf("Location").Select(static url => $"href=\"{url}\""))
            + (IsPage(response) ? response.Text : null);
        return Find("link", Link()).Concat(Find("field", HiddenField())).Concat(Find("field", FirstOption()))
            .DistinctBy(static one => one.Part);

        IEnumerable<(string Part, string Value)> Find(string kind, Regex pattern) =>
            pattern.Matches(html).Select(match => ($"{kind}.{match.Groups["name"]}", WebUtility.HtmlDecode(match.Groups["value"].Value)));
    }

    public static bool IsPage(HttpMessage response) =>
        response.ValuesOf("Content-Type").Any(static type => type.StartsWith("text/html", StringComparison.OrdinalIgnoreCase));
}
