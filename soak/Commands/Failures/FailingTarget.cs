using System.Globalization;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Soak.Scenarios;

namespace SimGraph.Soak.Commands.Failures;

internal sealed record FailingTarget(IPlannedScenario Scenario, FailingCase Case, string Profile)
{
    /// <exception cref="UsageException">The run does not exist, or has no plan that can be changed.</exception>
    public static FailingTarget Of(ScenarioChoice scenarios, string target, string profile, CancellationToken cancellation) =>
        ulong.TryParse(target, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed)
            ? OfSeed(scenarios.Wanted, profile, seed)
            : OfArtifact(scenarios, HostedScenarios.LoadRecording(target, scenarios, cancellation), cancellation);

    private static FailingTarget OfSeed(IScenario wanted, string profile, ulong seed)
    {
        IPlannedScenario scenario = Planned(wanted);
        object plan = scenario.Plan(new ScenarioRequest { Seed = seed, Profile = profile });
        return new FailingTarget(scenario, FailingCase.Of(seed, plan), profile);
    }

    private static FailingTarget OfArtifact(ScenarioChoice scenarios, RunArtifact artifact, CancellationToken cancellation)
    {
        IPlannedScenario scenario = Planned(scenarios.Of(artifact, print: null, cancellation));
        if (artifact.Choices.Picks)
        {
            throw new UsageException(
                "the run was scheduled by a strategy of `explore`, whose picks mean nothing in another run; give a failure that `run` "
                    + "found");
        }

        return RecordedPartners.Restore(artifact, scenario, cancellation) is { Plan: not null } whole
            ? new FailingTarget(
                scenario, FailingCase.Of(whole.Seed, RecordedPlan.Read(scenario, whole)) with { Fixed = whole.Fixed }, whole.Profile)
            : OfSeed(scenario, artifact.Profile, artifact.Seed);
    }

    private static IPlannedScenario Planned(IScenario scenario) =>
        scenario as IPlannedScenario ?? throw new UsageException($"scenario {scenario.Name} has no plan that could be changed");
}
