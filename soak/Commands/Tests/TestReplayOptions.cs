namespace SimGraph.Soak.Commands.Tests;

/// <summary>One run of tests, as a command line describes it.</summary>
/// <param name="Names">For each test, its full name, or a part that no other name has.</param>
/// <param name="Seed">The seed.</param>
/// <param name="IsParallel">Whether the tests run at the same time.</param>
/// <param name="Breaks">Whether the run waits for a debugger.</param>
internal sealed record TestReplayOptions(IReadOnlyList<string> Names, ulong Seed, bool IsParallel, bool Breaks)
{
    /// <summary>The file to which the page of the run is written, if any.</summary>
    public string? Picture { get; init; }

    /// <summary>The file to which the run is exported for Perfetto, if any.</summary>
    public string? Trace { get; init; }
}
