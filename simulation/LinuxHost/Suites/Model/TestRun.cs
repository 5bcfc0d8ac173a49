using System.Text.Json.Serialization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Model.Faults;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>One run of tests. Equal values give equal runs.</summary>
/// <param name="Tests">The tests, in their order. With none, the run lists the tests of the assembly.</param>
/// <param name="Seed">Determines the schedule and all other choices. Seed 0 is quiet: an ideal machine without interruptions.</param>
internal sealed record TestRun(IReadOnlyList<TestMethod> Tests, ulong Seed)
{
    public const ulong QuietSeed = 0;

    /// <summary>Whether the tests run at the same time, instead of one after the other.</summary>
    public bool IsParallel { get; init; }

    /// <summary>Whether the repository has its real path in place of /app. The scenario decides this, also in a replay.</summary>
    [JsonIgnore]
    public bool SeesRealPaths { get; init; }

    /// <summary>Replaces the interruptions that the seed would choose; null to keep those.</summary>
    [JsonIgnore] // A plan has these lists itself.
    public IReadOnlyList<Interruption>? Interruptions { get; init; }

    [JsonIgnore]
    public IReadOnlyList<HostedFault> Faults { get; init; } = [];

    /// <summary>Adds interruptions to those of the seed, unless <see cref="Interruptions"/> replaces them all.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Steering? Steering { get; init; }

    /// <summary>Null if the requests of the tests are not observed.</summary>
    [JsonPropertyName("Requests"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SearchJob? Job { get; init; }

    /// <summary>Null unless it is the <see cref="HttpSuite.Search"/>.</summary>
    [JsonIgnore]
    public GenerationJob? Generation { get; init; }

    /// <summary>The request that its job holds back; null if there is none.</summary>
    internal RequestPlan? Target => (Job as RequestJob)?.Plan;

    /// <summary>Null unless its job is a single trial.</summary>
    internal ConfirmJob? Confirmation => Job as ConfirmJob;

    /// <summary>
    /// If set, an object is stopped early at this moment. Only the work of stopped objects is then judged, and not the test.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StopMoment? Stop { get; init; }

    /// <summary>Whether its tests and its seed are not enough to repeat it.</summary>
    internal bool NeedsRecording =>
        Stop is not null || Faults.Count > 0 || Steering is not null || Interruptions is not null || Target is not null;

    /// <summary>Whether only a recording can repeat it, because no command line describes it or its tests.</summary>
    internal bool HasNoCommand => NeedsRecording || Tests.Any(HttpSuite.IsGenerated);

    /// <summary>The bound of <c>--preemptions</c> that has this run; null if it has no preemption.</summary>
    internal int? Preemptions => Interruptions is [{ Rival: not null }, ..] ? Interruptions.Count : null;

    internal bool IsSearch => Generation is not null;

    /// <summary>Whether several requests get their first pass on one host.</summary>
    internal bool IsBatch => Job is BatchJob || IsSearch;

    internal Shortcuts Shortcuts => Target?.Shortcuts ?? Generation?.Shortcuts ?? Shortcuts.None;

    internal IReadOnlyList<string> AcceptedTables => Target?.AcceptedTables ?? Generation?.AcceptedTables ?? [];

    internal bool IsSimultaneous => Confirmation?.Trial.Kind is SimultaneousTrial;

    /// <summary>The choices that are made as in a quiet run, whatever the seed.</summary>
    public TestChoice Quiet { get; init; }

    /// <summary>
    /// Whether the run is described: its result then has events, stacks and source lines. This is slow, and does not change the run.
    /// </summary>
    [JsonIgnore]
    public bool IsDescribed { get; init; }

    /// <summary>Whether the result lists the calls between machines. This does not change the run.</summary>
    [JsonIgnore]
    public bool ListsCalls { get; init; }

    /// <summary>Whether the result lists the points at which a thread could be preempted. This does not change the run.</summary>
    [JsonIgnore]
    public bool ListsPoints { get; init; }

    /// <summary>Whether the tests run together only to save time, and each that fails then runs alone.</summary>
    [JsonIgnore]
    public bool IsShared { get; init; }

    /// <summary>The names of its tests, and of the test that sends the second request of its overlap.</summary>
    public IEnumerable<string> NeededTests()
    {
        RequestOrigin? partner = Confirmation?.Partner?.Origin;
        return Tests.Select(static test => test.Name).Union(partner?.Tests.TakeLast(1) ?? []);
    }

    public TestRun Hide(SecretValues secrets) =>
        Job is ConfirmJob { Trial: var trial } job ? this with { Job = job with { Trial = secrets.Hide(trial) } } : this;

    public bool IsQuiet(TestChoice choice) => Seed == QuietSeed || Quiet.HasFlag(choice);
}
