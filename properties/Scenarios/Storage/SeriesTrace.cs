using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Storage;

/// <summary>
/// Joins the events of several worlds into one trace. A world ends at the crash point from which the next one takes its disk, because
/// what it does afterwards is no part of that history.
/// </summary>
/// <param name="listener">Receives the joined trace.</param>
/// <param name="origins">The crashes that led to the violation; empty if complete worlds are shown.</param>
internal sealed class SeriesTrace(Action<TraceRecord> listener, IReadOnlyList<DiskOrigin> origins)
{
    private TraceRecord? _last;
    private bool _isCut;

    /// <summary>Returns the listener of the next world, which begins at the given step and time of the series.</summary>
    public Action<TraceRecord> Begin(long step, TimeSpan time)
    {
        long before = _last?.Number ?? 0;
        _isCut = false;
        return record =>
        {
            if (!_isCut)
            {
                listener(_last = record with
                {
                    Number = before + record.Number,
                    Cause = record.Cause == 0 ? 0 : before + record.Cause,
                    Step = step + record.Step,
                    At = time + record.At,
                });
            }
        };
    }

    /// <summary>Ends the current world with its crash, if this point is one of those that led to the violation.</summary>
    public void Reach(CrashPoint point, string machine)
    {
        if (origins.FirstOrDefault(origin => origin.Point.Id == point.Id) is not { } crash)
        {
            return;
        }

        _isCut = true;
        if ((point.Expectation as IPendingWrites)?.Unacknowledged().ToArray() is [_, ..] pending)
        {
            Add(machine, TraceKind.Client, first: 0, $"begun, but not acknowledged: {string.Join(" | ", pending)}");
        }

        Add(machine, crash.Survivor.LosesPower ? TraceKind.PowerLoss : TraceKind.Crash, first: 1, text: null);
        foreach (string loss in crash.Survivor.LosesPower ? crash.Losses() : [])
        {
            Add(machine, TraceKind.Fault, first: 0, $"disk.loss {loss}");
        }
    }

    private void Add(string machine, TraceKind kind, long first, string? text) =>
        listener(_last = new TraceRecord(_last!.Number + 1, _last.Number, _last.At, _last.Step, machine, null, kind, first, 0, text));
}
