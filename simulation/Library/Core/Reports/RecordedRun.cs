using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports.Stories;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Reports;

/// <summary>The events of one run, from which its report and its page are computed.</summary>
/// <param name="title">The name of the run, such as <c>cluster, profile swarm, seed 7</c>.</param>
/// <param name="events">The complete trace: event number n is at position n - 1.</param>
/// <param name="violation">Null if the run has passed.</param>
internal sealed class RecordedRun(string title, IReadOnlyList<TraceRecord> events, Violation? violation)
{
    private Story? _selected;

    public string Title => title;

    public IReadOnlyList<TraceRecord> Events => events;

    public Violation? Violation => violation;

    /// <summary>The command that repeats the run; empty if there is none.</summary>
    public string Repeat { get; init; } = string.Empty;

    /// <summary>The command that repeats the run and breaks before the step <c>{step}</c>; empty if there is none.</summary>
    public string Break { get; init; } = string.Empty;

    /// <summary>The protocols of the scenario, which are tried before the well-known ones.</summary>
    public IReadOnlyList<IProtocol> Protocols { get; init; } = [];

    /// <summary>The messages of all connections, in the order of <see cref="TraceMessage.Sent"/>.</summary>
    public IReadOnlyList<TraceMessage> Messages => field ??= MessageReader.Read(events, Protocols);

    /// <summary>The most similar run that passes; null if none was searched for or found.</summary>
    public SimilarRun? Similar { get; set => (field, _selected) = (value, null); }

    public FaultNeed Need { get; set => (field, _selected) = (value, null); }

    /// <summary>The steps of the faults that a variant has omitted, all at once, and has still failed in the same way.</summary>
    public IReadOnlySet<long> NeedlessFaults { get; set => (field, _selected) = (value, null); } = new HashSet<long>();

    /// <summary>The conflicting operations, if the violation is a history that is not linearizable; otherwise null.</summary>
    public HistoryConflict? Conflict { get; init; } = violation?.Conflict;

    /// <summary>Lines that the story must contain, such as thread switches. Selected lines fill the remaining room.</summary>
    public IReadOnlyList<StoryLine> OwnLines { get; init; } = [];

    /// <summary>The few lines that explain the violation.</summary>
    public Story Story { get => field ?? (_selected ??= StorySelection.Of(this)); init; }
}
