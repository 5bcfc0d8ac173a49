using System.Text.Json;

namespace SimGraph.Properties.Cluster.Workloads.Http;

/// <summary>A response as far as the client received it.</summary>
/// <param name="WasSent">False when the request certainly did not arrive.</param>
/// <param name="Status">The status code, or 0 if no response began.</param>
/// <param name="Text">The body, or the part of it that arrived.</param>
/// <param name="IsComplete">True when the response ended normally.</param>
internal sealed record HttpReply(bool WasSent, int Status, string Text, bool IsComplete)
{
    /// <summary>The header <c>SimGraph-Index</c>; 0 if it is absent.</summary>
    public ulong Index { get; init; }

    /// <summary>The body of a non-streamed response.</summary>
    public JsonElement Json => JsonElement.Parse(Text);

    /// <summary>The body of a streamed response.</summary>
    public JsonElement[] Lines =>
        [.. Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => JsonElement.Parse(line))];

    /// <summary>True for outcomes that faults can cause for any request.</summary>
    public bool IsCausedByFault => !IsComplete || Status is 408 or 503 or 504;

    /// <summary>The error code of an error response; otherwise null.</summary>
    public string? Code => IsComplete && Status >= 400 && Json.TryGetProperty("code", out JsonElement code) ? code.GetString() : null;

    /// <summary>
    /// False when the service never received the request or reported that nothing was applied, as all but two error codes do
    /// (docs/database/http.md).
    /// </summary>
    public bool MayBeApplied => WasSent && (!IsComplete || Status == 0 || Code is "outcome-unknown" or "unfinished");
}
