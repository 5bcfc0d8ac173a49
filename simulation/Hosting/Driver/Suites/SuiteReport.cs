namespace SimGraph.Hosting.Driver.Suites;

/// <summary>The result of exploring test assemblies.</summary>
/// <param name="Tests">Every test that has run.</param>
/// <param name="Findings">The findings, by rank.</param>
/// <param name="Elapsed">The real time of the exploration.</param>
internal sealed record SuiteReport(IReadOnlyList<TestTotals> Tests, IReadOnlyList<TestFinding> Findings, TimeSpan Elapsed)
{
    /// <summary>The number of runs of several tests, which <see cref="Tests"/> does not count.</summary>
    public long CombinedRuns { get; init; }
}
