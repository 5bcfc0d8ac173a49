using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Serialization;
using SimGraph.Hosting.Faults;
using SimGraph.Hosting.Threads;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Hosting.Model.Plans;

// A project above this one extends a run by deriving from its plan. The derived record keeps its type in every copy and on its way to the
// guest, and its properties become part of the same JSON object in a recording.

/// <summary>The configuration of a run of hosted programs.</summary>
internal record HostedPlan : IJsonOnDeserialized
{
    private IReadOnlyList<HostedFault>? _faults;

    /// <summary>The <see cref="System"/> as a <see cref="MachineList"/>. Setting it replaces the system.</summary>
    /// <exception cref="UsageException">A text is malformed.</exception>
    [KeptInShrinking]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
    public IReadOnlyList<string> Machines { get => MachineList.Of(System); init => System = MachineList.ToSystem(value); }

    /// <summary>The current folder of the command that drew the plan. A replay in another folder moves the paths accordingly.</summary>
    [KeptInShrinking]
    public string? Folder { get; init; }

    /// <summary>The CPU time that one step may take. See <see cref="Guest.Runtime.Verdicts.RunLimits"/>.</summary>
    [KeptInShrinking]
    [JsonPropertyName("RunLimit")] // The name in recordings.
    public TimeSpan RunTimeout { get; init; } = TimeSpan.FromMinutes(1);

    public RunCalendar Calendar { get; init; } = new();

    /// <summary>Names of the machines that may fail and recover.</summary>
    public IReadOnlyList<string> Unreliable { get; init; } = [];

    /// <summary>The faults that times and events trigger.</summary>
    [AllowNull]
    public IReadOnlyList<HostedFault> Faults { get => _faults ?? []; init => _faults = value; }

    /// <summary>What a power loss does to unflushed writes.</summary>
    [KeptInShrinking]
    public PowerLossPolicy PowerLoss { get; init; }

    /// <summary>Whether all programs are signaled to stop at the end of the run, and checked for leaks.</summary>
    [KeptInShrinking]
    public bool ChecksLeaks { get; init; }

    /// <summary>Whether only the user's own running work is a leak, and other leftovers are counted. Listings omit it.</summary>
    [JsonInclude]
    internal bool NotesIdleLeaks { get; init; }

    /// <summary>Types and creation sites of leaks that are not violations. See <see cref="Violations.LeakedResource.Matches"/>.</summary>
    [KeptInShrinking]
    public IReadOnlyList<string> AllowedLeaks { get; init; } = [];

    /// <summary>Whether exits of servers, exceptions of handlers and background services, and hangs are violations.</summary>
    [KeptInShrinking]
    public bool ChecksServices { get; init; }

    /// <summary>The <see cref="SimGraph.Rules.Exceptions.HostedChecks"/> that are switched off.</summary>
    [KeptInShrinking]
    public IReadOnlyList<string> IgnoredChecks { get; init; } = [];

    /// <summary>The model that judges the history of each run; null for that of the <see cref="System"/>, if any.</summary>
    [KeptInShrinking]
    public string? HistoryModel { get; init; }

    /// <summary>Additional environment variables of all programs, as <c>NAME=VALUE</c>.</summary>
    [KeptInShrinking]
    public IReadOnlyList<string> Variables { get; init; } = [];

    /// <summary>Native libraries and unsupported calls that reach the real system instead of ending the run.</summary>
    [KeptInShrinking]
    public IReadOnlyList<string> AllowedCalls { get; init; } = [];

    /// <summary>Whether threads are also switched between accesses to shared state.</summary>
    [KeptInShrinking]
    public bool FindsRaces { get; init; }

    /// <summary>Whether the outcome lists the calls between the machines. It does not change the run, and is not recorded.</summary>
    internal bool ListsCalls { get; init; }

    public Scheduling Scheduling { get; init; } = new();

    /// <summary>Whether the clocks of all machines drift, and their wall clocks jump.</summary>
    public bool HasClockFaults { get; init; }

    public NetworkFaultOptions Network { get; init; } = NetworkFaultOptions.None;

    /// <summary>What runs. Listings omit it. Older recordings have <see cref="Machines"/>, followed by null here.</summary>
    [JsonInclude]
    internal HostedSystem System { get; init => field = value ?? field; } = MachineList.ToSystem([]);

    /// <summary>Null in older recordings, and unless the tool has read tests or Compose files. Listings omit it.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal InputChecksums? Inputs { get; init; }

    /// <summary>Whether the workload is an assembly whose methods an extension calls and observes, in place of its <c>Main</c>.</summary>
    internal virtual bool ReplacesMain => false;

    /// <summary>Whether the workload sees its repository at the real path, in place of /app.</summary>
    internal virtual bool ShowsRealPaths => false;

    /// <summary>Whether the run is expected to be so short that it gets lower limits.</summary>
    internal virtual bool IsShort => false;

    /// <summary>Whether the guest reports the calls between the machines.</summary>
    internal virtual bool SurveysCalls => ListsCalls;

    internal virtual bool HasRaceDetector => FindsRaces;

    /// <summary>The labels of the two accesses of a data race that record their stacks; usually empty.</summary>
    internal virtual IReadOnlyList<string> WatchedAccesses => Scheduling.ReversedRace ?? [];

    // Older recordings of machines imply their recurring faults.
    void IJsonOnDeserialized.OnDeserialized() =>
        _faults ??= System.Rules.ListsMachines ? [.. Unreliable.Select(static machine => HostedFault.Recurring(machine))] : [];

    /// <summary>Returns the model of the options or else that of the system; null if the run has no history.</summary>
    public string? EffectiveHistoryModel() => HistoryModel ?? System.HistoryModel;

    /// <summary>Returns the path of the workload's program; null if the system has no workload.</summary>
    public string? WorkloadPath() => System.Services.FirstOrDefault(service => service.Name == System.Workload)?.Program.Path;

    /// <summary>Hides secrets in the properties that a derived plan adds, before the plan is recorded.</summary>
    public virtual HostedPlan Hide(SecretValues secrets) => this;
}
