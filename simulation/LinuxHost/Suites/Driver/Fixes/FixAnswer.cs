using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Suites.Driver.Fixes;

/// <summary>The answer to "is it fixed?".</summary>
/// <param name="State">The answer.</param>
/// <param name="Reason">Its evidence, in sentences.</param>
internal sealed record FixAnswer(FixState State, string Reason)
{
    /// <summary>The class of what still fails.</summary>
    public ViolationClass Class { get; init; } = ViolationClass.Safety;

    /// <summary>The finding of tests that has decided the answer, if any.</summary>
    public TestFinding? Found { get; init; }

    /// <summary>The answer for the known finding alone, if a new error has decided this one; otherwise null.</summary>
    public FixAnswer? OfKnown { get; init; }

    /// <summary>Further findings of the same tests or routes, which are other defects.</summary>
    public IReadOnlyList<TestFinding> Others { get; init; } = [];

    /// <summary>Whether it cannot tell although its runs have passed, so that the clean runs of soak sessions may decide.</summary>
    public bool NeedsMoreRuns { get; init; }

    public int ExitCode => CommandExit.CodeOf(State == FixState.StillFails ? [Class] : [], isInconclusive: State == FixState.CannotTell);

    public static FixAnswer Fixed(string reason) => new(FixState.Fixed, reason);

    public static FixAnswer StillFails(string reason, ViolationClass kind) => new(FixState.StillFails, reason) { Class = kind };

    public static FixAnswer CannotTell(string reason) => new(FixState.CannotTell, reason);

    public override string ToString() => State switch
    {
        FixState.Fixed => $"Fixed: {Reason}",
        FixState.StillFails => $"Still fails: {Reason}",
        _ => $"Cannot tell: {Reason}",
    };
}
