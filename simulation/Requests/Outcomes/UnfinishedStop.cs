namespace SimGraph.Hosting.Requests.Outcomes;

/// <summary>What a graceful stop has left running.</summary>
/// <param name="Class">The application's class whose work it is; null if that is unknown.</param>
/// <param name="HasTimedOut">Whether the stop has waited for it in vain.</param>
internal sealed record UnfinishedStop(string? Class, bool HasTimedOut);
