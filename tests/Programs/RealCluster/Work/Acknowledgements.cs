using System.Diagnostics;

namespace SimGraph.RealCluster.Work;

/// <summary>Records on one monotonic clock when writes were called and acknowledged, to measure unavailability. Thread-safe.</summary>
internal sealed class Acknowledgements
{
    private readonly object _gate = new();
    private readonly List<(long CalledAt, long AcknowledgedAt)> _writes = [];

    public void Add(long calledAt, long acknowledgedAt)
    {
        lock (_gate)
        {
            _writes.Add((calledAt, acknowledgedAt));
        }
    }

    /// <summary>Whether a write that began after the given timestamp was acknowledged.</summary>
    public bool HasNewerThan(long moment)
    {
        lock (_gate)
        {
            return _writes.Exists(write => write.CalledAt > moment);
        }
    }

    /// <summary>
    /// Returns the longest gap between acknowledgements, from the last one before the timestamp to the first one for a write that began
    /// after it. Responses already in flight at that time do not prove availability. Clears the recorded writes.
    /// </summary>
    public TimeSpan TakeSilence(long moment)
    {
        lock (_gate)
        {
            _writes.Sort(static (left, right) => left.AcknowledgedAt.CompareTo(right.AcknowledgedAt));
            long last = moment;
            TimeSpan silence = TimeSpan.Zero;
            foreach ((long calledAt, long acknowledgedAt) in _writes)
            {
                if (acknowledgedAt > moment)
                {
                    TimeSpan pause = Stopwatch.GetElapsedTime(last, acknowledgedAt);
                    silence = pause > silence ? pause : silence;
                    if (calledAt > moment)
                    {
                        break;
                    }
                }

                last = acknowledgedAt;
            }

            _writes.Clear();
            return silence;
        }
    }
}
