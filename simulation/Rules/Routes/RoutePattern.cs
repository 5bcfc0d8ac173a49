using System.IO.Enumeration;

namespace SimGraph.Rules.Routes;

/// <summary>A route or its path, in upper or lower case, in which <c>*</c> stands for any text. Parameters may have values.</summary>
internal static class RoutePattern
{
    /// <summary>A pattern without a selector matches all handlers of its path.</summary>
    public static bool Matches(string pattern, Route route) =>
        Names(pattern, route) || (!pattern.Contains('*', StringComparison.Ordinal) && Names(Route.WithoutIndex(pattern), route));

    /// <summary>Sorts routes by the pairs of letters that they share with a pattern, the most similar first.</summary>
    public static IEnumerable<Route> Nearest(string pattern, IEnumerable<Route> routes) =>
        from route in routes
        let text = route.ToString()
        orderby PairsOf(text).Intersect(PairsOf(pattern)).Count() descending, text.Length
        select route;

    private static bool Names(string pattern, Route route)
    {
        string path = Route.WithoutSelectors(pattern);
        bool isSelected = path == pattern || FileSystemName.MatchesSimpleExpression(pattern.AsSpan(path.Length), route.Selector);
        return FileSystemName.MatchesSimpleExpression(pattern, route.ToString())
            || (isSelected && FormsOf(route).Any(form => FillsIn(path, form) || FileSystemName.MatchesSimpleExpression(path, form)));
    }

    private static bool FillsIn(string pattern, string route)
    {
        string[] given = pattern.Split('/'), declared = route.Split('/');

        // The parameter of /files/{**path} takes all further segments.
        bool hasEnoughSegments = declared[^1] is ['{', '*', ..] ? given.Length >= declared.Length : given.Length == declared.Length;
        return hasEnoughSegments && given.Zip(declared).All(static segment => segment.Second is ['{', .., '}']
            || segment.First.Equals(segment.Second, StringComparison.OrdinalIgnoreCase));
    }

    private static string[] FormsOf(Route route) => route.Pattern is { } path ? [$"{route.HttpMethod} {path}", path] : [route.ToString()];

    private static IEnumerable<(char, char)> PairsOf(string text) => text.ToUpperInvariant().Zip(text.ToUpperInvariant().Skip(1));
}
