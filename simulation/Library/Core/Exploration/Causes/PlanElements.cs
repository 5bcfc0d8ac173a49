// Removing a line of a script changes the schedule even if that line never ran, and a rare failure then disappears. So experiments alone
// would call such a line needed. Plans are records of any type, so their lines are recognized by the usual names of their properties.

using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Network;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Trace;
using static SimGraph.Simulation.Exploration.Shrinking.PlanScripts;

namespace SimGraph.Simulation.Exploration.Causes;

/// <summary>Matches the elements of a plan with the events of its run.</summary>
internal sealed class PlanElements
{
    // These are counted, but have no event.
    private static readonly string[] SilentFaults = ["names.", "system-call.", "messages.", "disk.slow", "storage-outage"];

    private readonly PlanEdit[] _edits;
    private readonly RecordedRun _run;
    private readonly IReadOnlyDictionary<string, long> _counts;
    private readonly TraceRecord[] _faults;
    private readonly bool _hasDraws;

    /// <param name="plan">The plan of the run.</param>
    /// <param name="run">The failing run.</param>
    /// <param name="counts">Its faults by kind.</param>
    /// <param name="random">Its faults that rates have caused, which are tested by their draws.</param>
    public PlanElements(object plan, RecordedRun run, IReadOnlyDictionary<string, long> counts, IReadOnlyList<RandomFault> random)
    {
        (_edits, _run, _counts, _hasDraws) = ([.. PlanEdits.Single(plan)], run, counts, random.Count > 0);
        var drawn = random.Select(static fault => fault.Event.Number).ToHashSet();
        _faults =
        [
            .. run.Events.TakeWhile(static happened => happened.Kind != TraceKind.Violation)
                .Where(happened => IsFault(happened) && !drawn.Contains(happened.Number)),
        ];
    }

    /// <summary>Leaves out the options of random faults, and the lines of scripts that the run has not reached.</summary>
    public IEnumerable<PlanElement> Occurred() => _edits.Select(edit => edit.Reset is null ? OfItem(edit) : OfOption(edit))
        .OfType<PlanElement>();

    private static bool IsFault(TraceRecord happened) => happened.Kind is TraceKind.Fault or TraceKind.Crash or TraceKind.PowerLoss
        or TraceKind.Pause or TraceKind.Wipe or TraceKind.StopRequested or TraceKind.ClockJump or TraceKind.ClockDrift;

    private static bool IsScriptedFault(object? item) => Read(item, "Event") is string
        || item?.GetType().GetProperty("Kind")?.PropertyType is { } kind
            && (kind == typeof(MachineFaultKind) || kind == typeof(MachineFaultKind?));

    private PlanElement? OfOption(PlanEdit edit)
    {
        bool isOfRandomFaults = Array.Exists(
            [edit.Reset!.DeclaringType, edit.Reset.PropertyType],
            static type => type == typeof(NetworkFaultOptions) || type == typeof(DiskFaultOptions));
        if (!isOfRandomFaults)
        {
            return new PlanElement(edit, Fault: null);
        }

        // A scenario that ignores the choices of its request has no draws, so only its rates can be removed.
        string rate = edit.Reset.Name.Replace("PartsPerMillion", string.Empty, StringComparison.Ordinal);
        string family = edit.Reset.DeclaringType == typeof(DiskFaultOptions) ? "disk." : "network.";
        string name = family + FaultNouns.Words(rate).Replace(' ', '-');
        TraceRecord[] events = _hasDraws ? [] : [.. _faults.Where(fault => fault.Text?.Split(' ')[0] == name)];
        return events is [.., var last] ? new PlanElement(edit, new OccurredFault(name, last, events.Length)) : null;
    }

    private PlanElement? OfItem(PlanEdit edit)
    {
        object? item = edit.Removed;
        TimeSpan start = StartOf(item) ?? TimeSpan.Zero;
        if (start > _run.Violation!.At)
        {
            return null;
        }

        if (!IsScriptedFault(item))
        {
            return new PlanElement(edit, Fault: null);
        }

        string? kind = Read(item, "Kind")?.ToString();
        TraceRecord[] events = EventsOf(item!, start);
        if (events is [])
        {
            bool isSilent = Read(item, "Event") is null && !IsAnnouncedType(item!)
                && _counts.Keys.Any(static name => SilentFaults.Any(silent => name.StartsWith(silent, StringComparison.Ordinal)));
            return isSilent ? new PlanElement(edit, new OccurredFault(kind ?? "fault", Event: null, 1)) : null;
        }

        bool recurs = Read(item, "PauseMax") is TimeSpan { Ticks: > 0 };
        TraceRecord meant = !recurs ? events[0] : Array.Find(events, one => one.Number == _run.Story.StartEvent) ?? events[^1];
        TraceRecord? reset = Array.Find(_faults, next => next.Number >= meant.Number && next.At == meant.At
            && next.Text?.Split(' ')[0] is "network.reset" or "network.lost-in-flight");
        return new PlanElement(edit, reset is null ? new(kind ?? NameAt(meant), meant, 1) : new("network.reset", reset, 1));
    }

    private TraceRecord[] EventsOf(object item, TimeSpan start)
    {
        TraceRecord[] announced = [.. _faults.Where(fault => fault.Text == item.ToString())];
        if (announced.Length > 0 || IsAnnouncedType(item))
        {
            return announced;
        }

        string? trigger = Read(item, "Event") as string;
        string[]? machines = (Read(item, "Machine") as string)?.Split(',');
        var others = _edits.Select(static edit => edit.Removed?.ToString()).OfType<string>().ToHashSet(StringComparer.Ordinal);
        return
        [
            .. _faults.Where(fault => fault.At >= start && !(fault.Text is { } text && others.Contains(text))
                && (trigger is null || fault.Text?.Contains(trigger, StringComparison.Ordinal) == true)
                && (fault.Kind is not (TraceKind.ClockJump or TraceKind.ClockDrift) || Read(item, "Kind")?.ToString() == $"{fault.Kind}")
                && machines?.Any(name => fault.Machine.StartsWith(name, StringComparison.Ordinal)) != false),
        ];
    }

    /// <summary>Whether the lines of this script appear in the trace as they are.</summary>
    private bool IsAnnouncedType(object item) => _edits.Select(static edit => edit.Removed)
        .Where(other => other?.GetType() == item.GetType() && Read(other, "Event") is null == Read(item, "Event") is null)
        .Any(other => _faults.Any(fault => fault.Text == other!.ToString()));

    // The event of a trigger comes just before that of the fault whose kind was drawn.
    private string NameAt(TraceRecord fault) =>
        (fault.Kind == TraceKind.Fault ? Array.Find(_faults, next => next.Number > fault.Number && next.At == fault.At) ?? fault : fault)
        is { Kind: not TraceKind.Fault } known ? known.Kind.ToString()
        : fault.Text?.Split(' ')[0] is { } name && name.Contains('.', StringComparison.Ordinal) ? name : "fault";
}
