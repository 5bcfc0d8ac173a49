// A disk's flush latency can vary severalfold from one minute to the next. So in every round each contender gets one time slice, each round
// starts with a different contender, and the median of the rounds is reported. The first round is only a warm-up.

using System.Diagnostics;

namespace SimGraph.Soak.Tools.Bench.Storage;

/// <summary>Measures contenders side by side.</summary>
internal sealed class InterleavedRunner(int rounds, TimeSpan slice, CancellationToken abort)
{
    private readonly TimeSpan _warmUp = TimeSpan.FromSeconds(Math.Min(0.5, slice.TotalSeconds));

    /// <summary>
    /// Measures <paramref name="work"/> for each contender. The function runs until its slice ends, and returns the work done.
    /// </summary>
    public async Task<IReadOnlyList<MeasuredRate>> MeasureAsync<T>(
        IReadOnlyList<T> contenders, Func<T, string> name, Func<T, TimeSlice, Task<WorkDone>> work, bool warmsUp = true)
    {
        var samples = contenders.Select(_ => new List<(double, double)>()).ToArray();
        for (int round = warmsUp ? 0 : 1; round <= rounds; round++)
        {
            for (int i = 0; i < contenders.Count; i++)
            {
                int turn = (i + round) % contenders.Count;
                (double, double) sample = await MeasureOnceAsync(contenders[turn], round == 0 ? _warmUp : slice, work);
                abort.ThrowIfCancellationRequested();
                if (round > 0)
                {
                    samples[turn].Add(sample);
                }
            }
        }

        return [.. contenders.Select((contender, i) => MeasuredRate.Of(name(contender), samples[i]))];
    }

    private async Task<(double PerSecond, double BytesPerOperation)> MeasureOnceAsync<T>(
        T contender, TimeSpan length, Func<T, TimeSlice, Task<WorkDone>> work)
    {
        // Do not charge one contender for collecting another's garbage.
        GC.Collect();
        long allocated = GC.GetTotalAllocatedBytes();
        long begun = Stopwatch.GetTimestamp();
        WorkDone done = await work(contender, new TimeSlice(length, abort));
        double seconds = (done.Time ?? Stopwatch.GetElapsedTime(begun)).TotalSeconds;
        return (done.Operations / seconds, (GC.GetTotalAllocatedBytes() - allocated) / (double)Math.Max(1, done.Operations));
    }
}
