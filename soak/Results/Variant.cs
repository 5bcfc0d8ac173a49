using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Soak.Results;

/// <summary>
/// Defines how the seeds of a turn become runs. A run depends only on its seed and its variant, so it can be repeated in other commits.
/// </summary>
/// <param name="Method">One of <see cref="Methods"/>, or <see cref="Swept"/>.</param>
internal sealed record Variant(string Method)
{
    public const string Run = "run";
    public const string Explore = "explore";

    /// <summary>Repeats one sweep that the method <see cref="Run"/> has made.</summary>
    public const string Swept = "sweep";

    public static IReadOnlyList<string> Methods { get; } = [Run, Explore];

    public static Variant Plain { get; } = new(Run);

    /// <summary>For <see cref="Swept"/>: its <see cref="RunCase.Swept"/>, which only its scenario can read.</summary>
    public string? Faults { get; init; }

    /// <summary>Returns null if the case is not a sweep.</summary>
    public static Variant? OfSweep(RunCase run) => run.Swept is null ? null : new(Swept) { Faults = run.Swept };

    /// <summary>Reads the text of <see cref="ToString"/>.</summary>
    /// <exception cref="UsageException">The text is not a variant.</exception>
    public static Variant Parse(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries) switch
    {
        [Swept, ..] => new Variant(Swept) { Faults = text.Trim()[Swept.Length..].TrimStart() },
        [var method] when Methods.Contains(method) => new Variant(method),
        _ => throw new UsageException($"'{text}' is not a variant of a scenario"),
    };

    public RunCase CaseOf(ulong seed) => Method switch
    {
        Explore => new RunCase(seed) { Choices = () => ScheduleOf(seed), Label = Method },
        Swept => new RepeatedSweep(seed, Faults!) { Label = Method },
        _ => new RunCase(seed),
    };

    public override string ToString() => Faults is null ? Method : $"{Method} {Faults}";

    /// <summary>Only fair strategies are used, because polling code exceeds the step limit under others.</summary>
    private static IChoiceSource ScheduleOf(ulong seed) => (seed % 3) switch
    {
        0 => new RandomWalk(new SeededChoices(seed)),
        1 => new PartialOrderSampling(new SeededChoices(seed)),

        // The length of the run is unknown, so the seed selects how many steps have priorities: 16 to 16,384.
        _ => new FairPriorityChangePoints(new SeededChoices(seed), new StrategyOptions().Depth, 16L << (int)(seed % 11)),
    };

    /// <summary>It counts as the run of its seed, which a sweep between seeds does not.</summary>
    private sealed record RepeatedSweep(ulong Seed, string Text) : RunCase(Seed)
    {
        public override object? PlanIn(IScenario scenario, string profile) => Plan ?? Sweep.PlanOf(scenario, Seed, profile, Text);
    }
}
