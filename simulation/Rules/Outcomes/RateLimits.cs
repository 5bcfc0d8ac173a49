// If a rate limiter refuses a request, each trial first waits for the shortest of the cooldowns that helps. With a longer window, the
// remaining trials move to new hosts. A limiter that refuses even the references leaves the route only partly checked.

namespace SimGraph.Rules.Outcomes;

/// <summary>How to get past a rate limiter that SimGraph has not replaced, such as a middleware of the application.</summary>
internal static class RateLimits
{
    /// <summary>The virtual times to wait, in the order in which they are tried. Each outlasts a common window.</summary>
    public static IReadOnlyList<TimeSpan> Cooldowns { get; } = [TimeSpan.FromSeconds(11), TimeSpan.FromSeconds(61)];
}
