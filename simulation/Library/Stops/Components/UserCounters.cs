using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Stops.Components;

/// <summary>What the plans of a stop test have met. A campaign adds the counters up, and its report tells the user about them.</summary>
internal static class UserCounters
{
    /// <summary>Counts the plans in which the fault has made the start, the run, the stop or the disposal throw.</summary>
    public const string Failed = "failed because of the fault";

    /// <summary>Counts the plans in which the fault has kept the start from returning.</summary>
    public const string NotStarted = "not started because of the fault";

    /// <summary>Counts the plans in which the process has ended at once, as on a SIGTERM that it does not handle.</summary>
    public const string Exited = "ended without a stop";

    /// <summary>Counts the calls that have returned without an exception.</summary>
    public const string Succeeded = "successful calls";

    /// <summary>Counts the calls that have thrown an exception that a call may throw.</summary>
    public const string FailedCalls = "failed calls";

    public const string NoCallSucceeded = "no call has succeeded, so the stop has met no work";

    public const string AtOnce = "at once, by Environment.Exit or on a SIGTERM that it has not handled";

    private const string FirstCallThrew = "the first call threw ";

    private static readonly int[] SecondsOfStops = [86_400, 3600, 1800, 600, 300, 60, 30, 10, 1];

    public static void CountSuccess(World world, int calls)
    {
        world.Count(Succeeded, calls);
        world.Count(Premises.Prefix + NoCallSucceeded, calls);
    }

    /// <summary>Counts a call that has waited until the stop ended it, such as a long poll. The stop has met work then, too.</summary>
    public static void CountInterruption(World world) => world.Count(Premises.Prefix + NoCallSucceeded);

    public static bool HasStopMetWork(CampaignReport report) => report.Counters.GetValueOrDefault(Premises.Prefix + NoCallSucceeded) > 0;

    /// <summary>Keeps the exception of the first call of a plan, to explain a campaign in which no call succeeds.</summary>
    public static void CountFirstFailure(World world, Exception exception)
    {
        string message = Secrets.Hide(world.Trace.Secrets?.Values.Hide(exception.Message) ?? exception.Message);
        world.Count($"{FirstCallThrew}{exception.GetType().Name}: {message.Split('\r', '\n')[0]}");
    }

    /// <summary>Returns the most frequent exception of a first call; null if there was none.</summary>
    public static string? UsualFailureIn(CampaignReport report) => report.Counters
        .Where(static counter => counter.Key.StartsWith(FirstCallThrew, StringComparison.Ordinal))
        .OrderByDescending(static counter => counter.Value)
        .Select(static counter => counter.Key[FirstCallThrew.Length..])
        .FirstOrDefault();

    /// <summary>Counts a stop under the latest of some round times that it has reached, because counters have no maximum.</summary>
    public static void CountStop(World world) =>
        world.Count(StopsAfter(Array.Find(SecondsOfStops, seconds => seconds <= world.Now.TotalSeconds)));

    /// <summary>Returns a time that the latest stop has reached.</summary>
    public static TimeSpan LatestStopIn(CampaignReport report) =>
        TimeSpan.FromSeconds(Array.Find(SecondsOfStops, seconds => report.Counters.ContainsKey(StopsAfter(seconds))));

    private static string StopsAfter(int seconds) => $"stops after {UserPlans.Time(TimeSpan.FromSeconds(seconds))} or more";
}
