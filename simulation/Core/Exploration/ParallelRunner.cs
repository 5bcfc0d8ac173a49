using System.Diagnostics;
using System.Globalization;

namespace SimGraph.Simulation.Exploration;

/// <summary>Runs work items concurrently on several threads, and returns the results in input order.</summary>
internal static class ParallelRunner
{
    // A caller without a time limit passes a longer time than Thread.Join accepts.
    private static readonly TimeSpan LimitMax = TimeSpan.FromDays(1);

    /// <param name="work">The work items.</param>
    /// <param name="jobs">The number of threads.</param>
    /// <param name="timeout">
    /// The total time allowed, capped at one day. Threads that are still running <see cref="EndlessStep.Grace"/> later are abandoned.
    /// </param>
    /// <param name="lost">Supplies the result of an unfinished item, given its index and whether it was started.</param>
    public static T[] Run<T>(IReadOnlyList<Func<T>> work, int jobs, TimeSpan timeout, Func<int, bool, T> lost)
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

        // An overloaded machine starts threads late, which must not count against the time limit.
        running.Wait();
        var clock = Stopwatch.StartNew();
        TimeSpan wait = (timeout < LimitMax ? timeout : LimitMax) + EndlessStep.Grace;
        foreach (Thread thread in threads)
        {
            TimeSpan left = wait - clock.Elapsed;
            thread.Join(left > TimeSpan.Zero ? left : TimeSpan.Zero);
        }

        // Prevent the remaining items from starting.
        int begun = Interlocked.Exchange(ref next, results.Length);
        lock (results)
        {
            return [.. results.Select((result, place) => result.IsDone ? result.Result : lost(place, place <= begun))];
        }
    }
}
