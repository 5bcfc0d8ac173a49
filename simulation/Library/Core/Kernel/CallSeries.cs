// A pause is a wait that the program has chosen, and not the latency of a call. So a call continues the series of the one that has just
// ended, whichever task begins it, unless the process has waited since, a timer has fired or data has arrived. One task may have several
// series at a time, such as a retry loop beside a periodic check.
//
// Callers that queue for a lock also follow each other without a gap, although each has paused or serves a new request. So each timer that
// has fired and each piece of data that has arrived is an occasion for one more attempt.

using SimGraph.Runtime.Disk;

namespace SimGraph.Simulation.Kernel;

/// <summary>Counts the failures among calls that follow each other without a pause.</summary>
/// <param name="allowsFallback">Whether a program may ask for an absent server or file each time before it uses another.</param>
internal sealed class CallSeries(bool allowsFallback)
{
    // By the path of the task, because a retry may start a new task for each attempt.
    private readonly Dictionary<(string Task, Type Kind, string? Target), (int Count, long LastAt, long Occasions)> _failures = [];
    private readonly HashSet<(string Task, Type Kind, string? Target)> _endedByFallback = [];

    /// <summary>
    /// Returns how often the call has failed in a row without an occasion. One that overlaps the last failure is no retry of it.
    /// </summary>
    public int Add((string Task, Type Kind, string? Target) call, long begunAt, long now, long occasions, Exception? failure)
    {
        if (failure is null)
        {
            _failures.Remove(call);
            foreach ((string Task, Type Kind, string? Target) earlier in _endedByFallback)
            {
                _failures.Remove(earlier);
            }

            _endedByFallback.Clear();
            return 0;
        }

        // The retry of a failed write also has calls that succeed, such as the opening of its file.
        if (allowsFallback && failure is not DiskException { Error: DiskError.Full or DiskError.InputOutput })
        {
            _endedByFallback.Add(call);
        }

        (int count, long lastAt, long used) = _failures.GetValueOrDefault(call, (0, 0, occasions));
        if (begunAt >= lastAt)
        {
            count = (int)Math.Max(0, count + 1 - (occasions - used));
            _failures[call] = (count, now, occasions);
        }

        return count;
    }
}
