using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.Routes;

// Requests with the same route are searched, reported and accepted together. A test can reach its application in three ways:
//
//   POST /orders/{id}/pay    HttpMethod and Pattern, and a Selector if several handlers share those
//   Orders.PayAsync          Class and Method, which the test calls
//   Send(PayOrder)           the Method of a mediator, and its Message
//
// The guest creates a route where it observes the request. Its text is for people and files, and only the readers of files parse it.
/// <summary>The entry of an application that a request uses.</summary>
[JsonConverter(typeof(RouteJson))]
internal sealed partial record Route
{
    private Route()
    {
    }

    /// <summary>Stands for a route that is not known, such as that of a request which the web framework has not yet matched.</summary>
    public static Route None { get; } = new();

    /// <summary>Stands for the start of a host, which is searched like a request if it writes rows.</summary>
    public static Route Start { get; } = OfMethod("IHost", "StartAsync");

    /// <summary>Such as <c>POST</c>, or <c>*</c> for an endpoint that accepts every method.</summary>
    public string? HttpMethod { get; private init; }

    /// <summary>Such as <c>/orders/{id}</c>. A request that matches no endpoint has its own path.</summary>
    public string? Pattern { get; private init; }

    /// <summary>Tells apart handlers of one pattern, such as <c>?area=Admin</c>, <c>?version=2.0</c> or <c>?handler=Delete</c>.</summary>
    public string? Selector { get; private init; }

    public string? Class { get; private init; }

    public string? Method { get; private init; }

    /// <summary>The name of the type of a mediator's message.</summary>
    public string? Message { get; private init; }

    // A pattern has a question mark only inside the braces of a parameter.
    [GeneratedRegex(@"\?[a-z]+=[^\s{}]+(?!\S)")]
    private static partial Regex SelectorText();

    // The root keeps its slash.
    [GeneratedRegex(
        @"(?<=\s/|^/)Index(?:/|(?=[?\s]|$))|(?<=\S)/Index(?=[/?\s]|$)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex IndexSegment();

    /// <param name="method">The HTTP method.</param>
    /// <param name="pattern">The pattern, which may end with a selector.</param>
    public static Route OfHttp(string method, string pattern) => pattern.IndexOf('?', pattern.LastIndexOf('}') + 1) is >= 0 and var end
        ? new() { HttpMethod = method, Pattern = pattern[..end], Selector = pattern[end..] }
        : new() { HttpMethod = method, Pattern = pattern };

    /// <summary>Removes the selectors from a text with routes. A baseline or a recording may name all handlers of a pattern so.</summary>
    public static string WithoutSelectors(string text) => SelectorText().Replace(text, string.Empty);

    /// <summary>Shortens <c>/Manage/Index</c> in a text with routes. Baselines, recordings and options may name a page so.</summary>
    public static string WithoutIndex(string text) => IndexSegment().Replace(text, string.Empty);

    public static Route OfMethod(string type, string method) => new() { Class = type, Method = method };

    public static Route OfMessage(string method, string message) => new() { Method = method, Message = message };

    /// <summary>Reads a route from a file. Any text is accepted, and <see cref="ToString"/> returns it unchanged.</summary>
    public static Route Parse(string text)
    {
        // The first separator tells the form, because a pattern may contain all three.
        int end = text.AsSpan().IndexOfAny(" .(");
        if (end < 0)
        {
            return text.Length == 0 ? None : new Route { Method = text };
        }

        (string first, string rest) = (text[..end], text[(end + 1)..]);
        return text[end] switch
        {
            ' ' => OfHttp(first, rest),
            '.' => OfMethod(first, rest),
            _ when rest is [.. var message, ')'] => OfMessage(first, message),
            _ => new Route { Method = text },
        };
    }

    /// <summary>Whether it is the other route, or names that without its selector, or by the longer address of its page.</summary>
    public bool Includes(Route other) =>
        new[] { this, Parse(WithoutIndex(ToString())) }.Any(named => named == other || named == other with { Selector = null });

    public override string ToString() => this switch
    {
        { HttpMethod: not null } => $"{HttpMethod} {Pattern}{Selector}",
        { Class: not null } => $"{Class}.{Method}",
        { Message: not null } => $"{Method}({Message})",
        _ => Method ?? string.Empty,
    };
}
