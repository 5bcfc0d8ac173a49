using System.Diagnostics;

namespace SimGraph.HostedPrograms;

/// <summary>Loops that release a lock only for a moment. .NET reserves the lock for a thread that has waited for 100 ms.</summary>
internal static class LockLoops
{
    /// <summary>Returns the milliseconds until another thread has had the lock, or about 5,000 if it never gets it.</summary>
    public static long Measure(bool isMonitor, bool sleeps)
    {
        (object monitor, Lock gate) = (new(), new());
        var watch = Stopwatch.StartNew();
        bool isDone = false;
        var other = new Thread(() =>
        {
            Thread.Sleep(10);
            Locked(() => isDone = true);
        });
        other.Start();
        while (!Locked(Work))
        {
        }

        other.Join();
        return watch.ElapsedMilliseconds;

        bool Work()
        {
            if (sleeps)
            {
                Thread.Sleep(7);
            }

            return isDone || watch.ElapsedMilliseconds > 5_000;
        }

        bool Locked(Func<bool> body)
        {
            if (isMonitor)
            {
                lock (monitor)
                {
                    return body();
                }
            }

            lock (gate)
            {
                return body();
            }
        }
    }

    public static int Print()
    {
        Console.WriteLine(string.Join(' ', Measure(true, true), Measure(true, false), Measure(false, true), Measure(false, false)));
        return 0;
    }
}
