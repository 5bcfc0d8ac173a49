using SimGraph.Rules.Calls;

namespace SimGraph.Rules.Substitution;

/// <summary>Code that looks for a <c>SqlException</c> or its text, which the stand-in never produces.</summary>
/// <param name="Place">Its source line, its method or its package.</param>
internal sealed record SqlExceptionUse(string Place)
{
    /// <summary>The file of its try block; null if any exception may reach it, as in a retry policy.</summary>
    public string? File { get; init; }

    public (int First, int Last) Lines { get; init; }

    /// <summary>Whether it may receive the exception of a call.</summary>
    public bool Covers(ObservedCall call) => File is null || call.Source is null
        || call.Stack.Any(frame => frame.File == File && frame.Line >= Lines.First && frame.Line <= Lines.Last);
}
