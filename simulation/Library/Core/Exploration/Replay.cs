using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Replays recorded runs.</summary>
public static class Replay
{
    /// <summary>Replays a recorded run on the calling thread. Every choice is checked against the recording and answered from it.</summary>
    /// <param name="scenario">The scenario that the artifact names.</param>
    /// <param name="artifact">The recorded run.</param>
    /// <exception cref="ArtifactException">The artifact has a plan that the scenario does not accept.</exception>
    /// <param name="view">
    /// How to observe the run: listener, stacks, where to stop. The artifact's seed, profile and choices replace those of this request.
    /// </param>
    public static ReplayReport Run(IScenario scenario, RunArtifact artifact, ScenarioRequest view)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(artifact);
        ArgumentNullException.ThrowIfNull(view);
        var seeded = new FixedSites(new SeededChoices(artifact.Seed), artifact.Fixed);
        var recorded = new ReplayChoices(artifact.Choices, seeded);
        IChoiceSource choices = view.Variation is null ? recorded : new LenientChoices(recorded, seeded);
        ScenarioRequest request = view with { Seed = artifact.Seed, Profile = artifact.Profile, Choices = choices };
        ScenarioOutcome outcome;
        try
        {
            outcome = artifact.Plan is null ? scenario.Run(request) : RunPlan(scenario, request, artifact);
        }
        catch (ReplayDivergedException exception)
        {
            // A world reports a divergence as its violation, but a plan is drawn before the world exists.
            outcome = new ScenarioOutcome(DivergedBeforeStart(artifact.Seed, exception.Message), Options: []);
        }

        return new ReplayReport(artifact, outcome, scenario.Build.ChangesIn(outcome.Result, artifact.Build));
    }

    private static RunResult DivergedBeforeStart(ulong seed, string message) => new()
    {
        Seed = seed,
        Hash = 0,
        Steps = 0,
        EventsFired = 0,
        VirtualTime = TimeSpan.Zero,
        Violation = new Violation(ViolationClass.Nondeterminism, World.ReplayDiverged, message, 0, TimeSpan.Zero),
        Stopped = false,
        Faults = new Dictionary<string, long>(),
        Probes = new Dictionary<string, ProbeCount>(),
        Counters = new Dictionary<string, long>(),
        Checkpoints = [],
    };

    private static ScenarioOutcome RunPlan(IScenario scenario, ScenarioRequest request, RunArtifact artifact)
    {
        try
        {
            IPlannedScenario planned = scenario as IPlannedScenario
                ?? throw new ArtifactException($"the recorded run was given a plan, and scenario {scenario.Name} takes none in this build");
            return planned.Run(request, RecordedPlan.Read(planned, artifact));
        }
        catch (UsageException exception)
        {
            throw new ArtifactException(exception.Message, exception);
        }
    }
}
