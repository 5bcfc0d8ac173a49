using SimGraph.Properties.Bench;

namespace SimGraph.Soak.Tools.Bench;

/// <summary>How long clients waited after leader crashes.</summary>
/// <param name="Profile">The profile of the additional network faults.</param>
/// <param name="Nodes">Voting members.</param>
/// <param name="End">How the leaders crashed.</param>
/// <param name="Crashes">The number of crashes.</param>
/// <param name="ElectionTimeout">The configured election timeout.</param>
/// <param name="Elections">The durations without a leader, in ascending order.</param>
/// <param name="Waits">The wait of each client at each crash, in ascending order.</param>
internal sealed record FailoverRate(
    string Profile, int Nodes, LeaderEnd End, int Crashes, TimeSpan ElectionTimeout, IReadOnlyList<TimeSpan> Elections,
    IReadOnlyList<TimeSpan> Waits)
{
    /// <summary>Returns a quantile of times that are sorted in ascending order.</summary>
    public static TimeSpan Quantile(IReadOnlyList<TimeSpan> times, double share) =>
        times.Count == 0 ? TimeSpan.Zero : times[Math.Min((int)(share * times.Count), times.Count - 1)];
}
