namespace SimGraph.Hosting.Suites.Driver.Campaigns;

/// <summary>What earlier campaigns have shown about a test. It decides only when the test runs, and how often.</summary>
internal sealed record TestMemory
{
    /// <summary>The time of its fastest run, or the time after which its first run was stopped.</summary>
    public TimeSpan Cost { get; init; }

    public bool IsSlow { get; init; }

    /// <summary>1 after a campaign in which it was flaky. Each other campaign halves it.</summary>
    public double Yield { get; init; }

    /// <summary>The number of the last campaign that has reached it; 0 if none has.</summary>
    public long Campaign { get; init; }
}
