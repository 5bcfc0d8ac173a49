using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Guidance;
using SimGraph.Simulation.Trace;

namespace SimGraph.Soak.Nightly.Variants;

/// <summary>Even seeds vary a plan of the corpus. Odd ones run their own plan, and are candidates for the corpus of later turns.</summary>
internal sealed class GuidedRuns(IPlannedScenario scenario, IReadOnlyList<ulong> corpus, SeenBehaviour? behaviour)
    : ScenarioDecorator<IPlannedScenario>(scenario)
{
    public object PlanOf(ulong seed, string profile)
    {
        var draws = new PlanChoices(new SeededChoices(~seed));
        object Own(ulong one) => Inner.Plan(new ScenarioRequest { Seed = one, Profile = profile });
        object Kept() => Own(corpus[draws.Draw("corpus", corpus.Count)]);
        return IsFresh(seed) ? Own(seed) : draws.Draw("variant", 3) switch
        {
            0 => Kept(),
            1 => PlanCrossing.Cross(Kept(), Own(seed), draws),
            _ => PlanCrossing.Cross(Kept(), Kept(), draws),
        };
    }

    public override ScenarioOutcome Run(ScenarioRequest request)
    {
        Coverage? shown = IsFresh(request.Seed) ? new Coverage() : null;
        ScenarioOutcome outcome = Inner.Run(
            request with { Choices = request.Choices ?? new SeededChoices(request.Seed), Coverage = shown },
            PlanOf(request.Seed, request.Profile));
        if (shown is not null && outcome.Result.Violation is null)
        {
            behaviour?.Add(request.Seed, shown);
        }

        return outcome;
    }

    private bool IsFresh(ulong seed) => corpus.Count == 0 || seed % 2 == 1;
}
