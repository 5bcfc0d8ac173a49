using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.State;

/// <summary>What is known of a failure.</summary>
internal enum FailureStatus
{
    /// <summary>It occurred in this session for the first time since it was fixed, or it came with the change that is judged.</summary>
    New,

    /// <summary>It occurred in this session and in an earlier one.</summary>
    Known,

    /// <summary>It did not occur in this session, but there were too few runs to call it fixed.</summary>
    Unseen,

    /// <summary>A check has found it fixed, or so many runs have passed that it is fixed with a confidence of 95 %.</summary>
    Fixed,
}

/// <summary>Violations of a scenario with one signature, over all sessions.</summary>
internal sealed record SoakFailure
{
    public required string Scenario { get; init; }

    public required ViolationClass Class { get; init; }

    /// <summary>Its <see cref="ViolationSignature"/>.</summary>
    public required string Name { get; init; }

    /// <summary>The signature as its session has stored it, which may have been an older version.</summary>
    public string StoredName { get; init; } = string.Empty;

    /// <summary>Of the run that is repeated.</summary>
    public required string Message { get; init; }

    /// <summary>Of the run that is repeated: the simplest one of the latest session with this failure, or else the last one.</summary>
    public required string Profile { get; init; }

    public required ulong Seed { get; init; }

    /// <summary>Older state also has the method <c>guide</c>, whose runs only their recordings repeat.</summary>
    public Variant Variant { get; init; } = Variant.Plain;

    /// <summary>Null for tests, for a crash of the process, and in older state.</summary>
    public RunSize? Size { get; init; }

    /// <summary>The path of its recording, which need not exist; null if its run cannot be recorded.</summary>
    public required string? Artifact { get; init; }

    /// <summary>The commit with which it was first seen.</summary>
    public required string FirstRevision { get; init; }

    public required DateTimeOffset FirstSeen { get; init; }

    public required DateTimeOffset LastSeen { get; init; }

    /// <summary>The scenario, profile and method of the run that is repeated.</summary>
    public Subject Subject => new(Scenario, Profile, Variant.Method == Variant.Swept ? Variant.Run : Variant.Method);

    /// <summary>The profile and method whose runs the next three numbers count.</summary>
    public Subject? Counted { get; init; }

    /// <summary>Runs in which it occurred.</summary>
    public required long FailedRuns { get; init; }

    /// <summary>Runs that could have shown it, from the first to the last session with it.</summary>
    public long RunsUntilLast { get; init; }

    /// <summary>Such runs after that, all of one build.</summary>
    public long CleanRuns { get; init; }

    /// <summary>The earlier commit whose build has made the clean runs; null if it is the build of this session.</summary>
    public string? CleanCommit { get; init; }

    public required FailureStatus Status { get; init; }

    /// <summary>
    /// By the rule of three: as many runs without it show with a confidence of 95 % that it occurs more rarely than before.
    /// </summary>
    public long CleanRunsNeeded => (long)Math.Ceiling(3.0 * Math.Max(1, RunsUntilLast) / Math.Max(1, FailedRuns));

    /// <summary>The latest answer since its last occurrence. It outweighs any number of clean runs, which may not reach it.</summary>
    public StoredAnswer? Answer { get; init; }

    /// <summary>Whether it belongs to known routes. Clean runs then prove nothing, since they may be the trials of another shard.</summary>
    public bool NeedsAnswer => StoredTestRun.Of(this) is { IsSwept: true, Context: not null };

    public bool IsFixed => Answer?.IsFixed ?? (CleanRuns >= CleanRunsNeeded && !NeedsAnswer);

    /// <summary>Whether a run of this session showed it.</summary>
    public bool Occurred => Status is FailureStatus.New or FailureStatus.Known;

    /// <summary>Null until it has been examined and announced.</summary>
    public Diagnosis? Diagnosis { get; init; }

    public (string Scenario, ViolationClass Class, string Name) Signature => (Scenario, Class, Name);

    /// <summary>Whether it is a difference between two runs of its seed, each of which may pass.</summary>
    private bool NeedsTwoRuns => Name == "nondeterminism.run-twice";

    /// <summary>A turn that begins with its run, or with the plain run of its seed if its method no longer exists.</summary>
    public Turn ToTurn() => new(Scenario, Profile, Seed) { Variant = Variant.Methods.Contains(Subject.Method) ? Variant : Variant.Plain };

    /// <summary>The command that repeats its run; null if its scenario is neither one of these nor a set of tests.</summary>
    public string? ToCommand(IEnumerable<IScenario> scenarios) =>
        scenarios.FirstOrDefault(scenario => scenario.Name == Scenario) is { } found ? ToCommand(found)
        : TestSuite.Find(Scenario) is null ? StoredTestRun.Of(this)?.Command : ReproduceCommand.ForTest($"{Scenario}/{Profile}", Seed);

    public string ToCommand(IScenario scenario) =>
        Name == ProcessComparison.ViolationName ? ReproduceCommand.ForComparison(scenario, Profile, Seed)
        : Variant != Variant.Plain && File.Exists(Artifact) ? ReproduceCommand.For(Artifact, scenario)
        : ToTurn().Variant != Variant.Plain ? ReproduceCommand.ForVariant(scenario, Profile, Seed, Variant.ToString())
        : ReproduceCommand.For(scenario, Profile, Seed) + (NeedsTwoRuns ? " --twice" : string.Empty);
}
