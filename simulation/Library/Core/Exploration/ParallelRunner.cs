using System.Diagnostics;
using System.Runtime.ExceptionServices;

namespace SimGraph.Simulation.Exploration;

/// <summary>
/// The threads on which campaigns and searches execute runs. They are background threads, because a run that loops within a step can only
/// be abandoned. One thread owns the instance.
/// </summary>
internal sealed class ParallelRunner
{
    // A caller without a time limit passes a longer time than Thread.Join accepts.
    private static readonly TimeSpan LimitMax = TimeSpan.FromDays(1);

    private readonly List<Thread> _threads;
    private volatile ExceptionDispatchInfo? _failure;

    /// <summary>Starts threads that each call <paramref name="step"/> until it returns false, or until one of the calls throws.</summary>
    public ParallelRunner(int jobs, Func<bool> step)
    {
        Thread Create(int number) => new(() => Work(step)) { Name = $"simgraph.worker.{number}", IsBackground = true };
        _threads = [.. Enumerable.Range(0, jobs).Select(Create)];
        _threads.ForEach(static thread => thread.Start());
    }

    public bool HasFailed => _failure is not null;

    /// <summary>Runs work items concurrently, and returns the results in input order.</summary>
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
        var runner = new ParallelRunner(Math.Min(jobs, work.Count), () =>
        {
            int place = Interlocked.Increment(ref next);
            if (place >= results.Length)
            {
                return false;
            }

            T result = work[place]();
            lock (results)
            {
                results[place] = (IsDone: true, result);
            }

            return true;
        });

        // An overloaded machine starts threads late, which must not count against the time limit.
        SpinWait.SpinUntil(() => Volatile.Read(ref next) + 1 >= runner._threads.Count || runner.HasFailed);
        runner.Wait((timeout < LimitMax ? timeout : LimitMax) + EndlessStep.Grace);

        // Prevent the remaining items from starting.
        int begun = Interlocked.Exchange(ref next, results.Length);
        runner.ThrowIfFailed();
        lock (results)
        {
            return [.. results.Select((result, place) => result.IsDone ? result.Result : lost(place, place <= begun))];
        }
    }

    /// <summary>Calls <paramref name="body"/> with each index. The first exception stops all threads, and is rethrown.</summary>
    public static void For(int count, int jobs, Action<int> body, CancellationToken cancellation)
    {
        Func<bool> ItemAt(int index) => () =>
        {
            cancellation.ThrowIfCancellationRequested();
            body(index);
            return true;
        };

        try
        {
            Run([.. Enumerable.Range(0, count).Select(ItemAt)], jobs, LimitMax, static (_, _) => throw new TimeoutException());
        }
        catch (Exception) when (cancellation.IsCancellationRequested)
        {
            // Ctrl-C in a terminal also reaches child processes, whose runs then fail in other ways.
        }

        cancellation.ThrowIfCancellationRequested();
    }

    /// <summary>Returns whether every thread has ended or been abandoned.</summary>
    public bool Wait(TimeSpan timeout)
    {
        long start = Stopwatch.GetTimestamp();
        return _threads.TrueForAll(thread => thread.Join(new TimeSpan(Math.Max(0, (timeout - Stopwatch.GetElapsedTime(start)).Ticks))));
    }

    public void Abandon(Thread thread) => _threads.Remove(thread);

    public void ThrowIfFailed() => _failure?.Throw();

    private void Work(Func<bool> step)
    {
        try
        {
            while (!HasFailed && step())
            {
            }
        }
#pragma warning disable CA1031 // The owner throws it again.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            Interlocked.CompareExchange(ref _failure, ExceptionDispatchInfo.Capture(exception), null);
        }
    }
}
