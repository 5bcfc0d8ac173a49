// A plan is edited by reflection, so a new option of a scenario needs no code here. The fault rates are removed first, and then FaultSearch
// removes most planned faults. Other seeds come later, because they can reach the same violation through another fault than the one that
// the report and `cause` name. A brief search has no time for full runs, so it begins with small worlds, each with several seeds. Choices
// shrink by site: each site is tried with one fixed answer. Most edits keep the failure, because choices are keyed by site, machine and
// ordinal. Runs are limited by steps and not by a clock, so the result is the same on every machine, unless the time for shrinking runs
// out.

using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Network;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>The passes for any plan, which they edit by reflection, and for the choices of its run.</summary>
internal sealed class PlanPasses : IShrinkPasses
{
    private const int StepsFactor = 2;
    private const long StepsMin = 5_000;
    private const int Seeds = 16;
    private const int SeedsOfSmallPlans = 8;

    public long StepsMax(ShrinkLoop loop) => Math.Max(StepsMin, loop.FewestSteps * StepsFactor);

    public void Apply(ShrinkLoop loop)
    {
        bool Repeat(Func<object, IEnumerable<ShrinkCandidate>> pass) =>
            loop.Repeat(() => pass(loop.Smallest.Plan), (_, outcome) => FaultsOf(outcome) <= FaultsOf(loop.First));

        if (!loop.IsBrief)
        {
            // While the rates remain, each trial draws new faults, which can take the place of the needed one.
            Repeat(plan => loop.With(PlanEdits.ToPlainer(plan).Where(RemovesRandomFaults)));
            RemoveLateLines(loop);
        }

        // One run of the full plan takes as long as many of these.
        Repeat(plan => loop.WithSeeds(PlanEdits.ToFraction(plan), SeedsOfSmallPlans));
        RemoveLateLines(loop);
        for (bool isSmaller = true; isSmaller;)
        {
            isSmaller = Repeat(plan => loop.With(PlanEdits.ToLess(plan)));
            isSmaller |= Repeat(plan => loop.With(PlanEdits.ToPlainer(plan)));
            isSmaller |= Repeat(plan => loop.WithSeeds(PlanEdits.ToLess(plan), Seeds));

            // A constant answer can cause faults itself, so fixing a site must not add faults to the smallest run so far.
            isSmaller |= loop.Repeat(() => WithFixedSites(loop), (_, outcome) => FaultsOf(outcome) <= FaultsOf(loop.Last));
        }

        // Runs once, at the end: rounding can make a number larger, so alternating with the earlier passes might never terminate.
        Repeat(plan => loop.With(PlanEdits.ToReadable(plan)));
    }

    private static bool RemovesRandomFaults(PlanEdit edit) => edit.Removed is DiskFaultOptions or NetworkFaultOptions;

    private static long FaultsOf(ScenarioOutcome outcome) => outcome.Result.Faults.Values.Sum();

    /// <summary>Fewer faults are worth a longer run, so these trials may take more steps than the other candidates.</summary>
    private static void RemoveLateLines(ShrinkLoop loop)
    {
        FailingCase first = loop.Smallest;
        IReadOnlyList<object> lines = PlanScripts.LinesOf(first.Plan);
        long stepsMax = SameFailure.StepsOfVariant(loop.First.Result.Steps);
        VariantEnd Run(IReadOnlyList<object> kept) => loop.TryWithin(
            stepsMax, first with { Plan = PlanScripts.Without(first.Plan, lines.Except(kept, ReferenceEqualityComparer.Instance)!) });

        object[] begun = [.. lines.Where(line => PlanScripts.StartOf(line) <= loop.First.Result.Violation!.At)];
        new FaultSearch<object>(begun, Run, () => loop.CanContinue).RemoveLate();
    }

    /// <summary>Fixes choice sites to constant answers: all remaining sites, then halves, and so on down to single sites.</summary>
    private static IEnumerable<ShrinkCandidate> WithFixedSites(ShrinkLoop loop)
    {
        FailingCase smallest = loop.Smallest;
        var sites = new SiteCollector(smallest.CreateChoices());
        if (loop.Observe(smallest, request => request with { Choices = sites }) is null)
        {
            yield break;
        }

        string[] open = [.. sites.Sites.Where(site => !smallest.Fixed.ContainsKey(site))];
        foreach (FixedAnswer answer in (FixedAnswer[])[FixedAnswer.Largest, FixedAnswer.Least])
        {
            for (int length = open.Length; length >= 1; length /= 2)
            {
                foreach (string[] some in open.Chunk(length))
                {
                    yield return new ShrinkCandidate(
                        $"{string.Join(' ', some)} {answer}",
                        smallest with { Fixed = smallest.Fixed.AddRange(some.Select(site => KeyValuePair.Create(site, answer))) });
                }
            }
        }
    }
}
