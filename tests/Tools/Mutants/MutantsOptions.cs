namespace SimGraph.Soak.Tools.Mutants;

/// <param name="Time">Processor time for the exploration of each defect.</param>
/// <param name="Jobs">The number of defects tried concurrently.</param>
/// <param name="KeepFolder">The folder in which the copy of the checkout is kept; null for a temporary copy.</param>
/// <param name="Edit">
/// An unrelated patch, to check whether the seed that revealed a defect still does so with this patch applied; null to skip the check.
/// </param>
/// <param name="ShrinkTime">The time limit for shrinking each failure; null to skip shrinking.</param>
internal sealed record MutantsOptions(TimeSpan Time, int Jobs, string? KeepFolder, string? Edit = null, TimeSpan? ShrinkTime = null)
{
    /// <summary>How often each defect is explored. With more than one, <see cref="Edit"/> is compared in as many campaigns.</summary>
    public int Campaigns { get; init; } = 1;

    /// <summary>Whether the checkout's Release build serves as the unchanged system.</summary>
    public bool UsesExistingBuild { get; init; }

    public bool OnlyCompiles { get; init; }

    /// <summary>Whether <c>simgraph states</c> tries the defects, instead of their scenarios and tests.</summary>
    public bool SearchesStates { get; init; }
}
