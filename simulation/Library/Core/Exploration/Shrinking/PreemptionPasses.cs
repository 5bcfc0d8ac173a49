// A preemption belongs to one visit of a line, and an edit of the plan changes the visits. So the single preemptions are removed last, in
// a part of the time that the passes for the plan do not get.

using SimGraph.Simulation.Choices;

namespace SimGraph.Simulation.Exploration.Shrinking;

/// <summary>Removes the preemptions of threads that a failure does not need.</summary>
internal static class PreemptionPasses
{
    private const int SeedsMax = 16;

    /// <summary>Runs the passes for the plan, and those for the preemptions around them.</summary>
    public static void Apply(ShrinkLoop loop, IShrinkPasses ofPlan)
    {
        FailingCase first = loop.Smallest;
        bool needsSome = loop.First.Result.Preemptions > 0 && !first.Fixed.ContainsKey(PreemptionSites.Group)
            && !loop.Try(first with { Fixed = first.Fixed.SetItem(PreemptionSites.OfRun, FixedAnswer.Least) });
        loop.WithinShare(needsSome ? 0.5 : 1, () => ofPlan.Apply(loop));
        if (loop.Last.Result.Preemptions > 0)
        {
            RemoveSingle(loop);
        }
    }

    private static void RemoveSingle(ShrinkLoop loop)
    {
        FailingCase whole = loop.Smallest;
        var taken = new TakenPreemptions(whole.CreateChoices());
        if (loop.Observe(whole, request => request with { Choices = taken }) is null)
        {
            return;
        }

        long stepsMax = SameFailure.StepsOfVariant(loop.Last.Result.Steps);
        var none = whole.Fixed.RemoveRange(taken.Sites).SetItem(PreemptionSites.Group, FixedAnswer.Least);
        FailingCase Keeping(IEnumerable<string> kept) =>
            whole with { Fixed = none.SetItems(kept.Select(static site => KeyValuePair.Create(site, FixedAnswer.Largest))) };
        VariantEnd Run(IReadOnlyList<string> kept) => loop.TryWithin(stepsMax, Keeping(kept));

        var search = new FaultSearch<string>(taken.Sites, Run, () => loop.CanContinue);
        search.RemoveLate();
        search.RemoveEarly(PreemptionSites.PointOf);

        // The other preemptions may only have put the threads into their order, which another seed can do too.
        IEnumerable<ShrinkCandidate> reordered =
            from seed in Enumerable.Range(1, search.Kept.Count > 1 ? SeedsMax : 0)
            from site in search.Kept
            let alone = Keeping([site])
            let all = alone.Fixed.SetItem(PreemptionSites.OfRun, FixedAnswer.Largest).SetItem(PreemptionSites.Kinds, FixedAnswer.Largest)
            select new ShrinkCandidate($"{site} with seed {seed}", alone with { Seed = (ulong)seed, Fixed = all });
        loop.TryFirst(reordered, tried: []);
    }

    private sealed class TakenPreemptions(IChoiceSource inner) : IChoiceSource
    {
        /// <summary>In the order of the run.</summary>
        public List<string> Sites { get; } = [];

        public uint Next(ChoiceSite site, int machine, ulong ordinal, uint bound)
        {
            uint answer = inner.Next(site, machine, ordinal, bound);
            if (site.Group == PreemptionSites.Group && answer != 0)
            {
                Sites.Add(site.Name);
            }

            return answer;
        }
    }
}
