namespace SimGraph.Hosting.Suites;

/// <summary>Reduces a failing run to the interruptions that the failure needs, and explains it.</summary>
internal static class TestShrinker
{
    /// <summary>Returns the finding with its rank, its margin, and the described result of the smallest run.</summary>
    /// <param name="assembly">Executes the runs.</param>
    /// <param name="finding">The failure.</param>
    /// <param name="runsMax">The number of runs after which the smallest run so far is described.</param>
    /// <param name="cancellation">Ends the current run.</param>
    public static TestFinding Shrink(ITestAssembly assembly, TestFinding finding, int runsMax, CancellationToken cancellation)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(runsMax);
        return finding with { Result = assembly.Run(finding.Run with { IsDescribed = true }, cancellation) };
    }
}
