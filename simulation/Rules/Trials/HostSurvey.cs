namespace SimGraph.Rules.Trials;

/// <summary>What a host does while it is idle. The screening of another request need not watch the same host for as long.</summary>
/// <param name="Settling">See <see cref="IdleHost.Settling"/>.</param>
/// <param name="Polls">The names of the calls that it has repeated.</param>
/// <param name="Waits">Its timers at the end, and its threads that wait with a timeout.</param>
internal sealed record HostSurvey(TimeSpan Settling, IReadOnlyList<string> Polls, IReadOnlyList<string> Waits)
{
    /// <summary>Whether a shorter survey has seen all polls, and ends with nothing further that could start work later.</summary>
    public bool Predicts(HostSurvey shorter)
    {
        List<string> unmatched = [.. Waits];
        return Polls.All(shorter.Polls.Contains) && shorter.Waits.All(unmatched.Remove);
    }
}
