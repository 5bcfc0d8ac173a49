namespace SimGraph.Hosting.Suites;

/// <summary>What a <see cref="SuiteCampaign"/> explores, and for how long.</summary>
internal sealed record SuiteOptions
{
    /// <summary>Selects the tests that run.</summary>
    public Func<TestMethod, bool> Selects { get; init; } = static _ => true;

    /// <summary>The most seeds for each test, and the most combined runs for each class or static field.</summary>
    public long? Seeds { get; init; }

    /// <summary>For how long runs are started. The quiet runs always complete, and the others get at least half of this time.</summary>
    public TimeSpan? Time { get; init; }

    public ulong FromSeed { get; init; } = 1;

    public int Jobs { get; init; } = 1;

    /// <summary>How many of the first findings are repeated in a new process.</summary>
    public int Confirmations { get; init; } = 3;

    /// <summary>For how many of the first errors a similar passing run is searched, which their pages show.</summary>
    public int Comparisons { get; init; }

    /// <exception cref="ArgumentException">The campaign would never end, or never begin.</exception>
    public SuiteOptions Validated() => (Seeds is null && Time is null) || Seeds < 0 || Time < TimeSpan.Zero || Jobs < 1
        ? throw new ArgumentException("A campaign needs a number of seeds or a time, and at least one job.") : this;
}
