using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Model.Violations;

/// <summary>What a test's result says about one failure.</summary>
/// <param name="Signature">Identifies it across seeds and edits.</param>
/// <param name="Message">Its text, with the user's frames.</param>
internal sealed record TestFailure(string Signature, string Message)
{
    /// <summary>The frames that the message shows.</summary>
    public IReadOnlyList<SourceFrame> Frames { get; init; } = [];

    /// <summary>The full name of the type of its exception, if it has one.</summary>
    public string? ExceptionType { get; init; }
}
