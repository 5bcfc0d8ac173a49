namespace SimGraph.Rules.Endpoints;

/// <summary>What a handler has received of one request.</summary>
internal sealed class InputReceipt
{
    /// <summary>The header of the response that has it as JSON, during the search for requests.</summary>
    public const string Header = "X-SimGraph-Received";

    /// <summary>Each <see cref="RouteInput.Member"/> that has got a value.</summary>
    public List<string> Set { get; init; } = [];

    /// <summary>The others, with the texts of their default values. The request may have had those very values.</summary>
    public Dictionary<string, string> Unset { get; init; } = [];

    /// <summary>What the application has looked up in vain. An input without a name stands for the whole body, form or query.</summary>
    public List<RouteInput> Missed { get; init; } = [];
}
