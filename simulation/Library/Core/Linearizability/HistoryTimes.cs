using System.Globalization;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Linearizability;

/// <summary>Relates the times of a history, which only order calls and answers, to the virtual time and events of its run.</summary>
internal sealed class HistoryTimes
{
    private readonly Dictionary<long, (TimeSpan At, long Event)> _moments = [];

    public void Add(long time, TimeSpan at, long eventNumber) => _moments[time] = (at, eventNumber);

    /// <summary>Notes that a time of the history is now, if the run is being recorded. Returns that time.</summary>
    public long Mark(long time, World world)
    {
        if (world.Trace.IsRecording)
        {
            Add(time, world.Now, world.Trace.LastNumber);
        }

        return time;
    }

    /// <summary>Returns null if the run was not recorded.</summary>
    public HistoryConflict? Place(ConflictCore? core) => core is null || _moments.Count == 0 ? null
        : new HistoryConflict([.. core.Operations.Select(operation => Place(operation, core.ImpossibleAt))], core.Explanation);

    private ConflictingOperation Place(Operation<string> operation, long impossibleAt)
    {
        (TimeSpan begin, long beginEvent) = _moments.GetValueOrDefault(operation.CalledAt);
        (TimeSpan end, long endEvent) = _moments.GetValueOrDefault(operation.ReturnedAt);
        string client = string.Create(CultureInfo.InvariantCulture, $"client {operation.Client}");
        return new ConflictingOperation(client, operation.Action, begin, operation.IsPending ? null : end)
        {
            BeginEvent = beginEvent,
            EndEvent = endEvent,
            IsImpossible = operation.CalledAt == impossibleAt,
        };
    }
}
