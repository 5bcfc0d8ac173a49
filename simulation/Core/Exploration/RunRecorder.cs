using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Simulation.Exploration;

/// <summary>Runs with every choice recorded.</summary>
public static class RunRecorder
{
    /// <summary>
    /// Choices that are kept of a run whose seed gives them all: an endless loop makes a hundred million, and its artifact is to be
    /// attached to a ticket.
    /// </summary>
    private const int KeptMax = 200_000;

    /// <summary>Runs a request, whose choices are seeded if it has none, and makes an artifact of the run.</summary>
    /// <param name="scenario">What to run.</param>
    /// <param name="request">Which run.</param>
    /// <param name="stopped">True when it was stopped before its end.</param>
    public static RunArtifact Record(IScenario scenario, ScenarioRequest request, out bool stopped)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(request);
        RecordingChoices choices = request.Choices is { } source
            ? new RecordingChoices(source)
            : new RecordingChoices(new SeededChoices(request.Seed)) { KeptMax = KeptMax };
        ScenarioOutcome outcome = scenario.Run(request with { Choices = choices });
        stopped = outcome.Result.Stopped;
        return ArtifactOf(scenario, request, outcome, choices.Recording) with
        {
            Plan = scenario is IPlannedScenario { IsPlanRecorded: true } planned ? PlanText.Write(planned.Plan(request)) : null,
        };
    }

    /// <summary>Runs a case, whose plan is given and kept in the artifact.</summary>
    public static RunArtifact Record(IPlannedScenario scenario, FailingCase failing, ScenarioRequest view)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(failing);
        ArgumentNullException.ThrowIfNull(view);
        var choices = new RecordingChoices(failing.CreateChoices()) { KeptMax = KeptMax };
        ScenarioRequest request = view with { Seed = failing.Seed, Choices = choices };
        ScenarioOutcome outcome = scenario.Run(request, failing.Plan);
        return ArtifactOf(scenario, request, outcome, choices.Recording) with
        {
            Plan = PlanText.Write(failing.Plan),
            Fixed = failing.Fixed,
        };
    }

    /// <summary>The artifact of a run that was made with its choices recorded.</summary>
    public static RunArtifact ArtifactOf(
        IScenario scenario, ScenarioRequest request, ScenarioOutcome outcome, ChoiceRecording choices) => new()
    {
        Scenario = scenario.Name,
        Profile = request.Profile,
        Seed = request.Seed,
        Options = outcome.Options,
        Build = scenario.Build,
        Violation = outcome.Result.Violation is { } violation ? violation with { Message = violation.Message + Cut(choices) } : null,
        Hash = outcome.Result.Hash,
        Steps = outcome.Result.Steps,
        Checkpoints = outcome.Result.Checkpoints,
        Choices = choices,
    };

    private static string Cut(ChoiceRecording choices) => choices.Omitted == 0
        ? string.Empty
        : $" (The artifact holds the first {choices.Count} of {choices.Count + choices.Omitted} choices; "
            + "a replay takes the others from the seed.)";
}
