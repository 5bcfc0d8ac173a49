using System.Text.Json.Serialization;
using SimGraph.Hosting.Driver.Systems.Compose;
using SimGraph.Hosting.Model.Description;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Faults;

namespace SimGraph.Hosting;

/// <summary>
/// A system of services, and how to test it. A run starts the services until they are healthy, runs the <see cref="Workload"/> under
/// faults, heals everything, runs the <see cref="Check"/>, and stops all programs gracefully.
/// </summary>
/// <param name="Services">All services, including the workload and the check.</param>
/// <param name="Workload">The name of the service whose end ends the faults. It must succeed.</param>
public sealed record HostedSystem(IReadOnlyList<HostedService> Services, string Workload)
{
    /// <summary>A name for reports, which shows which of several systems a seed has picked.</summary>
    public string? Name { get; init; }

    /// <summary>The name of a service that starts after the healing, and must succeed within <see cref="CheckTimeout"/>.</summary>
    public string? Check { get; init; }

    /// <summary>The virtual time that <see cref="Check"/> may take. Defaults to 5 minutes.</summary>
    public TimeSpan CheckTimeout { get; init; } = TimeSpan.FromMinutes(5);

    /// <summary>
    /// If set, the faults end after this time, and a workload that still runs after the healing is signaled to stop. It then has its
    /// <see cref="HostedService.StopTimeout"/> to succeed.
    /// </summary>
    public TimeSpan? FaultTime { get; init; }

    /// <summary>The kinds of faults that seeds draw; null for the default kinds.</summary>
    public IReadOnlyList<MachineFaultKind>? RandomFaults { get; init; }

    /// <summary>The longest duration of a drawn fault; null for the default.</summary>
    public TimeSpan? OutageMax { get; init; }

    /// <summary>What a power loss does to unflushed writes; null for the default of the profile.</summary>
    public PowerLossPolicy? PowerLoss { get; init; }

    /// <summary>Faults and operator actions that every run has.</summary>
    public IReadOnlyList<HostedScript> Scripts { get; init; } = [];

    /// <summary>
    /// The model by which each run's history is judged: <c>register</c>, <c>kv</c>, <c>set</c> or <c>queue</c>. Null if there is none.
    /// </summary>
    public string? HistoryModel { get; init; }

    /// <summary>Texts that no program may print.</summary>
    public IReadOnlyList<string> ForbiddenOutput { get; init; } = [];

    /// <summary>Environment variables of all programs. Unlike those of one program, they also reach native libraries.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } = new Dictionary<string, string>();

    /// <summary>The default of <see cref="HostedWorld.Start"/>.</summary>
    public DateTimeOffset? Start { get; init; }

    /// <summary>The default of <see cref="HostedWorld.Duration"/>.</summary>
    public TimeSpan? Duration { get; init; }

    /// <summary>The default of <see cref="HostedWorld.TimeZone"/>.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The default of <see cref="HostedWorld.Culture"/>.</summary>
    public string? Culture { get; init; }

    /// <summary>Sets <see cref="HostedWorld.FindsRaces"/>.</summary>
    public bool FindsRaces { get; init; }

    /// <summary>Implies <see cref="FindsRaces"/>, and makes every data race a violation at the end of its run.</summary>
    public bool ForbidsRaces { get; init; }

    /// <summary>Added to <see cref="HostedWorld.IgnoredChecks"/>.</summary>
    public IReadOnlyList<string> IgnoredChecks { get; init; } = [];

    /// <summary>Added to <see cref="HostedWorld.AllowedLeaks"/>.</summary>
    public IReadOnlyList<string> AllowedLeaks { get; init; } = [];

    /// <summary>Added to <see cref="HostedWorld.AllowedCalls"/>.</summary>
    public IReadOnlyList<string> AllowedCalls { get; init; } = [];

    /// <summary>The Compose files that this system was read from, for reports.</summary>
    public IReadOnlyList<string> Files { get; init; } = [];

    /// <summary>The full paths of the files that were read in place of <c>.env</c>; null if there are none.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal IReadOnlyList<string>? VariableFiles { get; init; }

    /// <summary>Messages for the user about what the <see cref="Files"/> contain, but the simulator does differently.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>What could not be read from the <see cref="Files"/>. Each run has these gaps, but a recording omits them.</summary>
    internal IReadOnlyList<CoverageGap> Gaps { get; init; } = [];

    /// <summary>Whether a scenario of the library drives the services, so that they need no workload.</summary>
    internal bool IsOfScenario { get; init; }

    [JsonInclude]
    internal SystemRules Rules { get; init; } = new();

    /// <summary>Reads Compose files, of which later ones override earlier ones. Only an Aspire AppHost is built now.</summary>
    /// <param name="files">
    /// Files or folders. A folder stands for its <c>compose.yaml</c> and <c>compose.override.yaml</c>. The default is the working folder.
    /// An AppHost, or its folder, stands for its resources and the <c>simgraph.yaml</c> beside it.
    /// </param>
    /// <exception cref="FormatException">A file is invalid, or a service cannot be simulated. The message has the place.</exception>
    public static HostedSystem Load(params IReadOnlyList<string> files)
    {
        ArgumentNullException.ThrowIfNull(files);
        HostingPlatform.Current.Require();
        return SystemReader.Read(files, System.Environment.GetEnvironmentVariable);
    }
}
