using System.Diagnostics;
using System.Globalization;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// Runs several things at a time, each on one of some threads, and gives the results in the order in which they were asked for.
/// </summary>
internal static class SideBySide
{
    // More than a thread can be waited for is asked for by who sets no limit.
    private static readonly TimeSpan LimitMax = TimeSpan.FromDays(1);

    /// <param name="work">What to run.</param>
    /// <param name="jobs">On how many threads.</param>
    /// <param name="limit">How long all of it may take, a day at most. Threads that are not done <see cref="EndlessStep.Grace"/> later are
    /// left behind.</param>
    /// <param name="lost">What stands for the result of work that was not done by then, by its place and whether it was begun.</param>
    public static T[] Run<T>(IReadOnlyList<Func<T>> work, int jobs, TimeSpan limit, Func<int, bool, T> lost)
    {
        var results = new (bool IsDone, T Result)[work.Count];
        int next = -1;
        using var running = new CountdownEvent(Math.Min(jobs, work.Count));
        void Work()
        {
            int first = Interlocked.Increment(ref next);
            running.Signal();
            for (int place = first; place < results.Length; place = Interlocked.Increment(ref next))
            {
                T result = work[place]();
                lock (results)
                {
                    results[place] = (IsDone: true, result);
                }
            }
        }

        var threads = new Thread[running.InitialCount];
        for (int i = 0; i < threads.Length; i++)
        {
            threads[i] = new Thread(Work)
            {
                Name = string.Create(CultureInfo.InvariantCulture, $"simgraph.variant.{i}"),
                IsBackground = true,
            };
            threads[i].Start();
        }

        // A starved machine starts threads late: that is not their time.
        running.Wait();
        var clock = Stopwatch.StartNew();
        TimeSpan wait = (limit < LimitMax ? limit : LimitMax) + EndlessStep.Grace;
        foreach (Thread thread in threads)
        {
            TimeSpan left = wait - clock.Elapsed;
            thread.Join(left > TimeSpan.Zero ? left : TimeSpan.Zero);
        }

        // What nobody has begun is not begun any more.
        int begun = Interlocked.Exchange(ref next, results.Length);
        lock (results)
        {
            return [.. results.Select((result, place) => result.IsDone ? result.Result : lost(place, place <= begun))];
        }
    }
}
