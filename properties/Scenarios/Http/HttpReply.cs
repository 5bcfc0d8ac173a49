using System.Text.Json;

namespace SimGraph.Properties.Http;

/// <summary>What a client has of an answer.</summary>
/// <param name="WasSent">False when the request certainly did not arrive.</param>
/// <param name="Status">0 when no answer began.</param>
/// <param name="Text">The body, or the part of it that came.</param>
/// <param name="IsWhole">True when the answer ended in order.</param>
internal sealed record HttpReply(bool WasSent, int Status, string Text, bool IsWhole)
{
    /// <summary>The body of an answer in one piece.</summary>
    public JsonElement Json => JsonDocument.Parse(Text).RootElement;

    /// <summary>The body of a streamed answer.</summary>
    public JsonElement[] Lines =>
        [.. Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(static line => JsonElement.Parse(line))];

    /// <summary>True for what faults can make of any request.</summary>
    public bool IsCausedByFault => !IsWhole || Status is 408 or 503 or 504;

    /// <summary>What an answer that says what is wrong calls it; null for another one.</summary>
    public string? Code => IsWhole && Status >= 400 && Json.TryGetProperty("code", out JsonElement code) ? code.GetString() : null;

    /// <summary>
    /// False when the service said that nothing was applied, or never got the request. All codes but two say so (docs/http.md).
    /// </summary>
    public bool MayBeApplied => WasSent && (!IsWhole || Status == 0 || Code is "outcome-unknown" or "unfinished");
}
