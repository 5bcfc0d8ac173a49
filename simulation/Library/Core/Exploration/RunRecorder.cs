using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Exploration;

/// <summary>Runs a scenario and records its choices.</summary>
internal static class RunRecorder
{
    /// <summary>
    /// The number of choices stored for a run that its seed can reproduce. An endless loop makes a hundred million choices, and the
    /// artifact must stay small enough to attach to a ticket.
    /// </summary>
    private const int KeptMax = 200_000;

    /// <summary>Runs a request and returns its artifact. Uses seeded choices if the request has no choice source.</summary>
    /// <param name="scenario">The scenario to run.</param>
    /// <param name="request">The run to record.</param>
    /// <param name="stopped">True if the run was stopped early.</param>
    public static RunArtifact Record(IScenario scenario, ScenarioRequest request, out bool stopped)
    {
        RecordingChoices choices = request.Choices is { } source
            ? new RecordingChoices(source)
            : new RecordingChoices(new SeededChoices(request.Seed)) { KeptMax = KeptMax };
        ScenarioOutcome outcome = scenario.Run(request with { Choices = choices });
        stopped = outcome.Result.Stopped;
        return ArtifactOf(scenario, request, outcome, choices.Recording) with { Plan = DrawnPlanOf(scenario, request) };
    }

    /// <summary>Returns null unless the scenario records every plan.</summary>
    internal static string? DrawnPlanOf(IScenario scenario, ScenarioRequest request) =>
        scenario is IPlannedScenario { IsPlanRecorded: true } planned ? RecordedPlan.Write(scenario, planned.Plan(request)) : null;

    /// <summary>Runs a case and returns its artifact, which includes the plan.</summary>
    public static RunArtifact Record(IPlannedScenario scenario, FailingCase failing, ScenarioRequest view) =>
        Record(scenario, failing, view, out _);

    internal static RunArtifact Record(IPlannedScenario scenario, FailingCase failing, ScenarioRequest view, out ScenarioOutcome outcome)
    {
        var choices = new RecordingChoices(failing.CreateChoices()) { KeptMax = KeptMax };
        ScenarioRequest request = view with { Seed = failing.Seed, Choices = choices };
        outcome = scenario.Run(request, failing.Plan);
        return ArtifactOf(scenario, request, outcome, choices.Recording) with
        {
            Plan = RecordedPlan.Write(scenario, failing.Plan),
            Fixed = failing.Fixed,
        };
    }

    /// <summary>Builds the artifact of a run whose choices were recorded.</summary>
    public static RunArtifact ArtifactOf(
        IScenario scenario, ScenarioRequest request, ScenarioOutcome outcome, ChoiceRecording choices) => new()
    {
        Scenario = scenario.Name,
        Profile = request.Profile,
        Seed = request.Seed,
        Options = outcome.Options,
        Build = scenario.Build.With(outcome.Result),
        Violation = outcome.Result.Violation?.With(SectionKind.Context, Cut(choices)),
        Hash = outcome.Result.Hash,
        Steps = outcome.Result.Steps,
        Checkpoints = outcome.Result.Checkpoints,
        Choices = choices,
    };

    private static string Cut(ChoiceRecording choices) => choices.Omitted == 0
        ? string.Empty
        : $"The artifact holds the first {choices.Count} of {choices.Count + choices.Omitted} choices; "
            + "a replay takes the others from the seed.";
}
