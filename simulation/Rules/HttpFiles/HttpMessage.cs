using System.Text;
using SimGraph.Rules.Outcomes;

namespace SimGraph.Rules.HttpFiles;

/// <summary>A request or a response.</summary>
/// <param name="Headers">Each has the form <c>Name:value</c>.</param>
/// <param name="Body">The content.</param>
internal sealed record HttpMessage(string[] Headers, byte[] Body)
{
    public string Method { get; init; } = string.Empty;

    /// <summary>The path and the query. A request has no host, because it can only go to the application.</summary>
    public string Path { get; init; } = string.Empty;

    public string Text => Encoding.UTF8.GetString(Body);

    /// <summary>The cookies that it sets, each as <c>name=value</c>.</summary>
    public IEnumerable<string> Cookies => ValuesOf("Set-Cookie").Select(static cookie => cookie.Split(';')[0]);

    /// <summary>Returns this request as it arrives, with the host and the role of an earlier one.</summary>
    public RequestMessage InPlaceOf(RequestMessage earlier)
    {
        var url = new Uri(new Uri(earlier.Url), Path);
        string[] length = Body is [] ? [] : [FormattableString.Invariant($"Content-Length:{Body.Length}")];
        string[] headers = [$"Host:{url.Authority}", .. Headers, .. length];
        return earlier with { Url = url.AbsoluteUri, Headers = headers, Body = Convert.ToBase64String(Body) };
    }

    public IEnumerable<string> ValuesOf(string name) =>
        from header in Headers
        where header.StartsWith($"{name}:", StringComparison.OrdinalIgnoreCase)
        select header[(name.Length + 1)..].Trim();
}
