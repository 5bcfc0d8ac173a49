using SimGraph.Simulation.Exploration;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Nightly.Suites;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly;

/// <summary>What a session does.</summary>
internal sealed record SoakOptions
{
    /// <summary>For how long turns begin.</summary>
    public required TimeSpan Time { get; init; }

    /// <summary>The ways to explore that share the time.</summary>
    public required IReadOnlyList<string> Methods { get; init; }

    /// <summary>The weights of the scenarios, by name. Empty if the user has chosen the scenarios.</summary>
    public IReadOnlyDictionary<string, int> Weights { get; init; } = new Dictionary<string, int>();

    /// <summary>Whether the session gives a scenario new seeds. It repeats the known failures of the others too.</summary>
    public bool Explores(IScenario scenario) => Weights.Count == 0 || Weights.ContainsKey(scenario.Name);

    /// <summary>The tests under Coyote and FsCheck that share the time with the scenarios.</summary>
    public IReadOnlyList<SuiteChoice> Suites { get; init; } = [];

    /// <summary>The names of the suites that only a longer session would build and explore.</summary>
    public IReadOnlyList<string> OmittedSuites { get; init; } = [];

    /// <summary>Runs at a time.</summary>
    public required int Jobs { get; init; }

    /// <summary>The first seed of this machine or change.</summary>
    public required ulong FirstSeed { get; init; }

    /// <summary>The last one.</summary>
    public required ulong LastSeed { get; init; }

    /// <summary>The commit that is tested.</summary>
    public required string Revision { get; init; }

    /// <summary>Whether known failures are no reason to fail: a change is judged by what it breaks.</summary>
    public required bool IsChange { get; init; }

    /// <summary>For recordings, pictures and tests of failures.</summary>
    public required string Folder { get; init; }

    /// <summary>A command that runs once for each new failure; null for none.</summary>
    public required string? OnNew { get; init; }

    /// <summary>The assembly with the scenarios; null for those of this program.</summary>
    public required string? Assembly { get; init; }

    /// <summary>The Compose files of the system to explore, or of the services of the tests, relative to the current folder.</summary>
    public IReadOnlyList<string> ComposeFiles { get; init; } = [];

    /// <summary>The options of <c>simgraph host</c> that list the machines, or that apply to the Compose files.</summary>
    public IReadOnlyList<string> HostOptions { get; init; } = [];

    /// <summary>The test projects or solutions to explore instead of scenarios, relative to the current folder.</summary>
    public IReadOnlyList<string> Tests { get; init; } = [];

    /// <summary>Whether the requests of <see cref="Tests"/> meet faults.</summary>
    public bool InjectsFaults { get; init; }

    /// <summary>Selects the routes that meet them on this machine.</summary>
    public Shard Shard { get; init; } = new(1, 1);

    /// <summary>The findings that do not fail the session.</summary>
    public Baseline Baseline { get; init; } = new();

    /// <summary>Whether the failures of the session are added to the baseline, and so accepted.</summary>
    public bool UpdatesBaseline { get; init; }

    public AcceptedFailures Accepted => new(this);

    /// <summary>Whether a failure makes the session fail.</summary>
    public bool IsFailedBy(SoakFailure failure) =>
        (IsChange ? failure.Status == FailureStatus.New : failure.Occurred) && !Accepted.Includes(failure);

    /// <summary>The system of the Compose files or machines; null if there are none.</summary>
    public ComposeSystem? Compose { get; init; }

    /// <summary>Real time for one run.</summary>
    public required TimeSpan RunTimeout { get; init; }

    /// <summary>Managed memory for all runs at a time, in bytes.</summary>
    public required long MemoryLimit { get; init; }

    /// <summary>Time to find the first bad commit of a new failure; null for none.</summary>
    public required TimeSpan? BisectTime { get; init; }

    /// <summary>The folder with defects, of which one is planted; null for none.</summary>
    public required string? Planted { get; init; }

    /// <summary>The shell command that builds the scenarios in a clone; null if each run builds what it needs.</summary>
    public required string? Build { get; init; }

    /// <summary>The environment of a process that runs scenarios.</summary>
    public Dictionary<string, string?> Limits => new() { ["DOTNET_GCHeapHardLimit"] = $"0x{MemoryLimit:X}" };
}
