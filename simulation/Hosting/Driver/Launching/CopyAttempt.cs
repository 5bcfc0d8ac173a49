namespace SimGraph.Hosting.Driver.Launching;

/// <summary>The attempt to execute a run in a copy of a snapshot.</summary>
/// <param name="Failure">Why the original has executed the run instead; null if the result is that of the copy.</param>
internal sealed record CopyAttempt(string? Failure);
