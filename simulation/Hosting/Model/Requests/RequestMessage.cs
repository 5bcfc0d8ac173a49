namespace SimGraph.Hosting.Model.Requests;

/// <summary>An HTTP request that can be sent again.</summary>
/// <param name="Method">The method.</param>
/// <param name="Url">The absolute address.</param>
/// <param name="Headers">Each as <c>name:value</c>.</param>
/// <param name="Body">The body in Base64.</param>
internal sealed record RequestMessage(string Method, string Url, IReadOnlyList<string> Headers, string Body)
{
    /// <summary>See <see cref="ObservedRequest.Route"/>.</summary>
    public string Route { get; init; } = string.Empty;
}
