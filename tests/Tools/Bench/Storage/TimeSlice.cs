using System.Diagnostics;

namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>The period during which a contender is measured.</summary>
internal sealed class TimeSlice(TimeSpan length, CancellationToken abort)
{
    private readonly long _end = Stopwatch.GetTimestamp() + (long)(length.TotalSeconds * Stopwatch.Frequency);

    public bool HasTimeLeft => Stopwatch.GetTimestamp() < _end && !abort.IsCancellationRequested;
}
