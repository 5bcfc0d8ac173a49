// A hosted run takes a thousand times as long as a scenario's, and its workload is not part of the plan. So the search begins with edits
// that usually succeed, and tries other seeds last.
//
// Shrinking removes faults, scheduling options and a special start date, and also tries other seeds with fewer faults. It never removes the
// faults of a script. The printed number of remaining faults includes the scripted ones, and each fault that still occurs by chance.

using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Driver.Failures;

/// <summary>The passes that shrink a failure of hosted programs.</summary>
internal sealed class HostedPasses : IShrinkPasses
{
    private const int StepsFactor = 4;
    private const long StepsMin = 50_000;
    private const int SeedsPerEdit = 4;

    public bool StartsProcesses => true;

    public static HostedPlan PlanOf(ShrinkLoop loop) => (HostedPlan)loop.Smallest.Plan;

    public long StepsMax(ShrinkLoop loop) => Math.Max(StepsMin, loop.First.Result.Steps * StepsFactor);

    public void Apply(ShrinkLoop loop)
    {
        bool Repeat(Func<HostedPlan, IEnumerable<PlanEdit>> pass) => loop.Repeat(() => loop.With(pass(PlanOf(loop))));

        HostedFault[] begun = [.. loop.First.Result.BegunFaults.Order().Select(index => PlanOf(loop).Faults[index])];
        loop.TryFirst(loop.With(CaseEdits.WithoutUnused(PlanOf(loop), begun, loop.First.Result)), []);
        loop.TryFirst(loop.With(WithoutReversal(PlanOf(loop))), []);
        ReduceSwitches(loop);
        HashSet<string> reseeded = [];
        do
        {
            // Without its faults, a run may no longer need its options, and the other way round.
            Repeat(CaseEdits.WithoutGroups);
            while (Repeat(CaseEdits.WithoutFaults) && Repeat(CaseEdits.WithoutGroups))
            {
            }

            Repeat(CaseEdits.WithoutOptions);
        }
        while (TryOtherSeeds(loop, reseeded));

        Repeat(CaseEdits.WithRoundFaults);
    }

    // A reversal is tied to a time, which other edits move. Short switches at its place are often enough.
    private static IEnumerable<PlanEdit> WithoutReversal(HostedPlan plan)
    {
        if (plan.Scheduling.ReversedRace is [var delayed, _])
        {
            Scheduling untimed = plan.Scheduling with { ReversedAt = TimeSpan.Zero };
            yield return new("no reversal", plan with { Scheduling = untimed with { ReversedRace = null, SwitchPlaces = [delayed] } });
            yield return new("early reversal", plan with { Scheduling = untimed });
        }
    }

    // Removing one switch would move all later ones. So this removes the places in the code, and switches often at the remaining ones.
    private static void ReduceSwitches(ShrinkLoop loop)
    {
        PlanEdit[] Only(IReadOnlyList<string> places) =>
            [new("places", PlanOf(loop) with { Scheduling = PlanOf(loop).Scheduling with { SwitchPlaces = places } })];

        bool Try(IReadOnlyList<string> places) =>
            loop.TryFirst(loop.With(Only(places)).Concat(loop.WithSeeds(Only(places), SeedsPerEdit - 1)), []);

        if (loop.Last.Result.SwitchPlaces is [_, ..] all && !loop.TryFirst(loop.With(Only([])), []))
        {
            IReadOnlyList<string> needed = Halving.Reduce(all, fewer => Try(fewer) ? fewer : null, () => loop.CanContinue);
            if (PlanOf(loop).Scheduling.SwitchPlaces is null)
            {
                Try(needed);
            }
        }
    }

    /// <summary>A failure that chance has caused in one seed may have a single listed fault as its cause in another.</summary>
    private static bool TryOtherSeeds(ShrinkLoop loop, HashSet<string> tried)
    {
        HostedPlan plan = PlanOf(loop);
        long faults = RunFaults.Count(plan, loop.Last.Result);
        IEnumerable<PlanEdit> withoutOne = CaseEdits.WithoutFaults(plan)
            .Where(edit => ((HostedPlan)edit.Plan).Faults.Count == plan.Faults.Count - 1).DistinctBy(static edit => edit.Key);
        IEnumerable<PlanEdit> edits =
            CaseEdits.WithLessChance(plan).Concat(withoutOne).Select(edit => edit with { Key = $"{edit.Key} for {faults}" });
        return faults > 1 && loop.TryFirst(
            loop.WithSeeds(edits, SeedsPerEdit), tried,
            (candidate, outcome) => RunFaults.Count((HostedPlan)candidate.Plan, outcome.Result) < faults);
    }
}
