using System.Runtime.ExceptionServices;

namespace SimGraph.Hosting.Suites;

/// <summary>Executes blocking work on threads of its own, and returns when all of them have ended.</summary>
internal static class Workers
{
    /// <summary>Calls <paramref name="step"/> until it returns false. The first exception stops all threads, and is rethrown.</summary>
    public static void Repeat(int jobs, Func<bool> step, CancellationToken cancellation)
    {
        ExceptionDispatchInfo? failure = null;
        void Work()
        {
            try
            {
                while (Volatile.Read(ref failure) is null && !cancellation.IsCancellationRequested && step())
                {
                }
            }
#pragma warning disable CA1031 // The calling thread throws it again.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                Interlocked.CompareExchange(ref failure, ExceptionDispatchInfo.Capture(exception), null);
            }
        }

        List<Thread> threads = [.. Enumerable.Range(0, jobs).Select(_ => new Thread(Work) { Name = "Test runs" })];
        threads.ForEach(static thread => thread.Start());
        threads.ForEach(static thread => thread.Join());

        // Ctrl-C in a terminal also reaches child processes, whose runs then fail in other ways.
        cancellation.ThrowIfCancellationRequested();
        failure?.Throw();
    }

    public static void For(int count, int jobs, Action<int> body, CancellationToken cancellation)
    {
        int next = -1;
        bool Step()
        {
            int index = Interlocked.Increment(ref next);
            if (index < count)
            {
                body(index);
            }

            return index < count;
        }

        Repeat(Math.Min(jobs, count), Step, cancellation);
    }
}
