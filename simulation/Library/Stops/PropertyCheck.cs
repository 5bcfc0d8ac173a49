using FsCheck;
using FsCheck.Fluent;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Stops;

/// <summary>
/// Checks with FsCheck that no plan has a violation. FsCheck alone would shrink without a limit, and accept any other failure on the way.
/// An instance is used once.
/// </summary>
internal sealed class PropertyCheck<TPlan>(Arbitrary<TPlan> plans, Func<TPlan, RunResult> run)
{
    public const int ShrinkRunsMax = 100;

    private (TPlan Plan, Violation Violation)? _failure;
    private int _shrinkRuns;

    /// <summary>Called with the result of each generated plan, but not for shrunk ones.</summary>
    public Action<RunResult>? OnResult { get; init; }

    /// <summary>Runs each generated plan, perhaps several times, and returns the result that counts.</summary>
    public Func<Func<RunResult>, RunResult>? Trial { get; init; }

    /// <summary>Returns the first violation with its smallest plan, or null if all plans pass.</summary>
    public (TPlan Plan, Violation Violation)? FindFailure(ulong seed, int count)
    {
        Config config = Config.QuickThrowOnFailure.WithReplay(seed, 1).WithQuietOnSuccess(true).WithMaxTest(count);
        try
        {
            Check.One(config, Prop.ForAll(Arb.From(plans.Generator, Shrink), Holds));
        }
        catch (Exception) when (_failure is not null)
        {
            // FsCheck throws a plain exception for a falsified property.
        }

        return _failure;
    }

    // A plan whose run throws has no violation to keep, so FsCheck reports it as it is.
    private IEnumerable<TPlan> Shrink(TPlan plan) =>
        plans.Shrinker(plan).TakeWhile(_ => _failure is not null && _shrinkRuns < ShrinkRunsMax);

    private bool Holds(TPlan plan)
    {
        Violation? violation = _failure is { } known ? RunShrunk(plan, known.Violation) : RunGenerated(plan);
        if (violation is not null)
        {
            _failure = (plan, violation);
        }

        return violation is null;
    }

    private Violation? RunGenerated(TPlan plan)
    {
        RunResult result = Trial is null ? run(plan) : Trial(() => run(plan));
        OnResult?.Invoke(result);
        return result.Violation;
    }

    private Violation? RunShrunk(TPlan plan, Violation wanted)
    {
        _shrinkRuns++;
        return run(plan).Violation is { } violation && SameFailure.IsSame(violation, wanted) ? violation : null;
    }
}
