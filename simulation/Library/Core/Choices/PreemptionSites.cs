namespace SimGraph.Simulation.Choices;

/// <summary>The choice sites at which a run preempts threads. The answer 0 always means that it does not.</summary>
internal static class PreemptionSites
{
    /// <summary>Whether a run has preemptions, and at which points. A recording without this choice has none.</summary>
    public const string OfRun = "thread.preemptions";

    /// <summary>Whether such a run also preempts at plain accesses, and has long stalls.</summary>
    public const string Kinds = "thread.preemptions.kinds";

    /// <summary>Only the largest answer forces a deadlock, at the request for a lock that the second site numbers.</summary>
    public const string Deadlock = "thread.preemptions.deadlock", Request = "thread.preemptions.request";

    /// <summary>The <see cref="ChoiceSite.Group"/> of the single preemptions. Each has a site, so that shrinking can keep it.</summary>
    public const string Group = "thread.preempt";

    /// <summary>The bound of these choices.</summary>
    public const uint Bound = 1 << 30;

    /// <summary>Returns the site for one visit of a point in the code by a machine.</summary>
    public static ChoiceSite Of(long point, int machine, int visit) =>
        new(FormattableString.Invariant($"{Group}.{(uint)point:x8}.{machine}.{visit}"), index: -1) { Group = Group };

    /// <summary>Returns what the sites of one point in the code have in common.</summary>
    public static string PointOf(string site) => site.Split('.')[2];
}
