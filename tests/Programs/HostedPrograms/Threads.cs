namespace SimGraph.HostedPrograms;

internal static class Threads
{
    /// <summary>Loses an update if another thread runs between the read and the write.</summary>
    public static int Count()
    {
        int count = 0;
        Thread[] threads = [.. Enumerable.Range(0, 4).Select(_ => new Thread(() =>
        {
            int seen = count;
            Thread.Sleep(1);
            count = seen + 1;
        }))];
        foreach (Thread thread in threads)
        {
            thread.Start();
        }

        foreach (Thread thread in threads)
        {
            thread.Join();
        }

        Console.WriteLine($"counted {count} of {threads.Length}");
        return 0;
    }

    /// <summary>Two threads increment a variable, with or without a lock. Neither blocks between the read and the write.</summary>
    public static int Race(bool isLocked)
    {
        var gate = new Lock();
        int count = 0;
        void Add()
        {
            if (isLocked)
            {
                lock (gate)
                {
                    count++;
                }
            }
            else
            {
                count++;
            }
        }

        var other = new Thread(Add);
        other.Start();
        Add();
        other.Join();
        return count == 2 ? 0 : 1;
    }

    /// <summary>Two threads take two locks in opposite order.</summary>
    public static int Deadlock()
    {
        object first = new();
        Lock second = new();
        var other = new Thread(() => Take(second, first));
        other.Start();
        Take(first, second);
        other.Join();
        return 0;
    }

    /// <summary>Disposes an event for which another thread waits, with and without setting it first.</summary>
    public static int DisposeDuringWait()
    {
        foreach (bool sets in (bool[])[true, false])
        {
            var signal = new AutoResetEvent(false);
            var waiter = new Thread(() => Console.WriteLine($"signaled: {signal.WaitOne(1000)}"));
            waiter.Start();
            Thread.Sleep(100);
            if (sets)
            {
                signal.Set();
            }

            signal.Dispose();
            waiter.Join();
        }

        return 0;
    }

    private static void Take(Lock outer, object inner)
    {
        lock (outer)
        {
            Thread.Sleep(1);
            lock (inner)
            {
                Console.WriteLine("has both");
            }
        }
    }

    private static void Take(object outer, Lock inner)
    {
        lock (outer)
        {
            Thread.Sleep(1);
            lock (inner)
            {
                Console.WriteLine("has both");
            }
        }
    }
}
