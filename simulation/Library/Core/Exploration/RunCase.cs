using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;

namespace SimGraph.Simulation.Exploration;

/// <summary>One run of a campaign. A source derives from it to recognize its cases, or to run them in its own way.</summary>
/// <param name="Seed">Decides everything that the case leaves open.</param>
internal record RunCase(ulong Seed)
{
    /// <summary>Null if the run draws its own plan.</summary>
    public object? Plan { get; init; }

    /// <summary>For a sweep: what it adds to the plan of its seed, as one line for <see cref="Sweep.PlanOf"/>.</summary>
    public string? Swept { get; init; }

    /// <summary>Creates the source of the choices, with the same answers each time; null for those of the seed.</summary>
    public Func<IChoiceSource>? Choices { get; init; }

    /// <summary>Distinguishes the file name of its recording from that of the seed's own run.</summary>
    public string? Label { get; init; }

    /// <summary>Each strategy has its own findings, and its own folder of recordings.</summary>
    public string? Strategy { get; init; }

    /// <summary>Whether the seed alone repeats the run.</summary>
    public bool IsPlain => Plan is null && Swept is null && Choices is null;

    /// <summary>Whether it may be repeated to check determinism.</summary>
    public virtual bool MayRunTwice => Swept is null;

    /// <summary>Selects the runs that are repeated to check determinism. Cases that share a seed need different values.</summary>
    public virtual ulong SampleKey => Seed;

    /// <summary>Names the run in a report.</summary>
    public virtual string Describe() => FormattableString.Invariant($"{(Swept is null ? string.Empty : "a sweep of ")}seed {Seed}");

    /// <summary>Computes the plan, on the thread of the run. Returns null if the run draws its own.</summary>
    public virtual object? PlanIn(IScenario scenario, string profile) =>
        Plan ?? (Swept is null ? null : Sweep.PlanOf(scenario, Seed, profile, Swept));

    /// <summary>Runs the case for the first time, and returns a case that repeats this run.</summary>
    /// <param name="scenario">The scenario of the campaign.</param>
    /// <param name="request">The profile and the observers.</param>
    /// <param name="mayRepeat">False if the returned case will not run, so that nothing needs to be recorded for it.</param>
    public virtual (ScenarioOutcome Outcome, RunCase Repeatable) RunFirst(IScenario scenario, ScenarioRequest request, bool mayRepeat) =>
        (Run(scenario, request), this);

    public virtual ScenarioOutcome Run(IScenario scenario, ScenarioRequest request)
    {
        IChoiceSource? choices = Choices?.Invoke() ?? request.Choices;
        return PlanIn(scenario, request.Profile) is { } plan
            ? ((IPlannedScenario)scenario).Run(request with { Choices = choices ?? new SeededChoices(Seed) }, plan)
            : scenario.Run(request with { Choices = choices });
    }

    /// <summary>Runs the case again. The recording replays without the source of the case.</summary>
    public RunArtifact Record(IScenario scenario, ScenarioRequest request, out bool stopped)
    {
        if (PlanIn(scenario, request.Profile) is not { } plan)
        {
            return RunRecorder.Record(scenario, request with { Choices = Choices?.Invoke() }, out stopped) with { Variant = Label };
        }

        RunArtifact artifact = RunRecorder.Record((IPlannedScenario)scenario, FailingCase.Of(Seed, plan), request, out var outcome);
        stopped = outcome.Result.Stopped;
        return artifact with { Variant = Label };
    }

    /// <summary>A nondeterministic run leaves the recording. It continues, so that its events can be compared.</summary>
    protected RunCase Replaying(ChoiceRecording recording) =>
        this with { Choices = () => new LenientChoices(new ReplayChoices(recording), new SeededChoices(Seed)) };
}
