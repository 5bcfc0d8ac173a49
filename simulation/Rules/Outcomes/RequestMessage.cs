using System.Text.Json.Serialization;
using SimGraph.Rules.Routes;

namespace SimGraph.Rules.Outcomes;

/// <summary>An HTTP request that can be sent again.</summary>
/// <param name="Method">The method.</param>
/// <param name="Url">The absolute address.</param>
/// <param name="Headers">Each as <c>name:value</c>.</param>
/// <param name="Body">The body in Base64.</param>
internal sealed record RequestMessage(string Method, string Url, IReadOnlyList<string> Headers, string Body)
{
    private const string NoAddress = "http://localhost/not-recorded";

    /// <summary>See <see cref="ObservedRequest.Route"/>.</summary>
    public Route Route { get; init; } = Route.None;

    /// <summary>For a partner. A recording keeps this in place of the content.</summary>
    public RequestOrigin? Origin { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public PartnerRole Role { get; init; }

    /// <summary>The places of the target's <see cref="RequestValues"/> that are replaced by fresh ones, in both requests.</summary>
    public IReadOnlyList<string> Keys { get; init; } = [];

    /// <summary>For a <see cref="PartnerRole.Successor"/>: its own place of the target's key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? SharedKey { get; init; }

    /// <summary>Returns the partner that stands for the target with fresh keys. It needs no content of its own.</summary>
    public static RequestMessage FreshCopyOf(Route route, IReadOnlyList<string> keys) =>
        new(route.HttpMethod ?? string.Empty, NoAddress, [], string.Empty) { Route = route, Role = PartnerRole.FreshCopy, Keys = keys };

    /// <summary>Removes the address, the headers and the body, any of which may have a secret in any encoding.</summary>
    public RequestMessage WithoutContent() => Origin is null ? this : this with { Url = NoAddress, Headers = [], Body = string.Empty };

    /// <summary>
    /// Returns the address with the path values of another request, as far as their routes begin alike. A request of another test has
    /// the keys of that test's rows, so it would otherwise not touch the same row.
    /// </summary>
    public string UrlWithKeysOf(Route route, string url)
    {
        var own = new Uri(Url);
        string[] pattern = Segments(Route.Pattern ?? string.Empty), otherPattern = Segments(route.Pattern ?? string.Empty);
        string[] path = Segments(own.AbsolutePath), otherPath = Segments(new Uri(url).AbsolutePath);
        int shared = pattern.Zip(otherPattern, AreAlike).TakeWhile(static alike => alike).Count();
        if (path.Length != pattern.Length || otherPath.Length != otherPattern.Length || !pattern.Take(shared).Any(IsParameter))
        {
            return Url;
        }

        return $"{own.GetLeftPart(UriPartial.Authority)}/{string.Join('/', otherPath.Take(shared).Concat(path.Skip(shared)))}{own.Query}";
    }

    private static string[] Segments(string path) => path.Split('/', StringSplitOptions.RemoveEmptyEntries);

    // In a conventional route, the parameters for the controller and the action select code, and not a row.
    private static bool IsParameter(string segment) =>
        segment.Split('=', ':', '}')[0] is ['{', .. not ("area" or "controller" or "action")];

    private static bool AreAlike(string one, string other) =>
        one.StartsWith('{') ? IsParameter(one) && IsParameter(other) : one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
