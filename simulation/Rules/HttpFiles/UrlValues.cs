using System.Text.RegularExpressions;

namespace SimGraph.Rules.HttpFiles;

/// <summary>Inserts a value of an earlier response into a URL or a form. The text before it shows whether it is data or a link.</summary>
internal static partial class UrlValues
{
    [GeneratedRegex(@"^[\w.~+-]*(?:%[0-9A-Fa-f]{2}[\w.~+-]*)+$")]
    private static partial Regex Escaped();

    public static string InUrl(string value, string before)
    {
        if (before.Split('?', 2) is [_, var query])
        {
            return InForm(value, query);
        }

        bool isLink = value.AsSpan().ContainsAny('/', '?');
        return isLink ? value : Escape(value);
    }

    /// <summary>Escapes the value of a field, but not whole fields such as <c>page=2&amp;size=10</c>.</summary>
    public static string InForm(string value, string before) => before.LastIndexOf('=') > before.LastIndexOf('&') ? Escape(value) : value;

    /// <summary>Resolves a link such as <c>items?page=2</c> against the path of the request that has returned it.</summary>
    public static string Resolve(string link, string path)
    {
        bool isRelative = link is not ['/', ..] && !link.Split('?')[0].Contains(':', StringComparison.Ordinal);
        return isRelative && Uri.TryCreate(new Uri($"http://localhost{path}"), link, out Uri? whole) ? whole.PathAndQuery : link;
    }

    private static string Escape(string value) => Escaped().IsMatch(value) ? value : Uri.EscapeDataString(value);
}
