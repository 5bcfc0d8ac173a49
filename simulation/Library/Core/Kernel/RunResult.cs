using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Kernel;

/// <summary>The result of a run.</summary>
public sealed record RunResult
{
    /// <summary>The run's seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Rolling hash over every step and event: equal for equal runs.</summary>
    public required ulong Hash { get; init; }

    /// <summary>Continuations run.</summary>
    public required long Steps { get; init; }

    /// <summary>Timed events fired.</summary>
    public required long EventsFired { get; init; }

    /// <summary>Virtual time that passed.</summary>
    public required TimeSpan VirtualTime { get; init; }

    /// <summary>The violation; null if the run passed. A leak does not end a run, so it may have several: then this is the worst.</summary>
    public required Violation? Violation { get; init; }

    /// <summary>True when the run was stopped early by <see cref="WorldOptions.StopAtStep"/>.</summary>
    public required bool Stopped { get; init; }

    /// <summary>Faults injected, by kind.</summary>
    public required IReadOnlyDictionary<string, long> Faults { get; init; }

    /// <summary>Probes, by name.</summary>
    public required IReadOnlyDictionary<string, ProbeCount> Probes { get; init; }

    /// <summary>The scenario's counters, by name.</summary>
    public required IReadOnlyDictionary<string, long> Counters { get; init; }

    /// <summary>The intermediate hashes of the run.</summary>
    public required IReadOnlyList<HashCheckpoint> Checkpoints { get; init; }

    /// <summary>The violations other than <see cref="Violation"/>.</summary>
    internal IReadOnlyList<Violation> Further { get; init; } = [];

    /// <summary>What the workload of a hosted run has reported, such as the results of tests.</summary>
    internal object? Workload { get; init; }

    /// <summary>See <see cref="World.ExtraWork"/>.</summary>
    internal long ExtraWork { get; init; }

    /// <summary>How often a thread was preempted.</summary>
    internal long Preemptions { get; init; }

    /// <summary>The programs and servers that the scenario has started, with the versions of their builds.</summary>
    internal IReadOnlyList<KeyValuePair<string, Guid>> Builds { get; init; } = [];

    /// <summary>The positions in a hosted plan of the faults that have begun.</summary>
    internal IReadOnlyList<int> BegunFaults { get; init; } = [];

    /// <summary>The calls while faults were allowed, if a hosted plan has asked for them.</summary>
    internal IReadOnlyList<ListedCall> Calls { get; init; } = [];

    /// <summary>The accesses before which hosted services have switched threads.</summary>
    internal IReadOnlyList<string> SwitchPlaces { get; init; } = [];

    /// <summary>The data races, one for each pair of places.</summary>
    internal IReadOnlyList<RaceWarning> Races { get; init; } = [];

    /// <summary>The numbers of the requests for locks that have an opposite order. A further run can hold a thread at one.</summary>
    internal IReadOnlyList<int> OpposedRequests { get; init; } = [];

    /// <summary>For the bridge of each assembly under test that has run: which lines of its table the run has reached.</summary>
    internal IReadOnlyList<(Type Bridge, bool[] IsReached)> Reached { get; init; } = [];
}
