using System.Diagnostics;

namespace SimGraph.HostedPrograms;

/// <summary>Loops that release a lock only for a moment. .NET reserves the lock for a thread that has waited for 100 ms.</summary>
/// <remarks>The tests run these only in simulations, so each sleep takes virtual time.</remarks>
internal static class LockLoops
{
    private static readonly object SharedGate = new();

    /// <summary>For each kind of loop, the milliseconds until another thread has had the lock; about 5,000 if it never gets it.</summary>
    public static long[] Measure(bool isMonitor) =>
    [
        Measure(isMonitor, sleeps: true, tries: false), Measure(isMonitor, sleeps: false, tries: false),
        Measure(isMonitor, sleeps: true, tries: true),
    ];

    public static int Print()
    {
        Console.WriteLine(string.Join(' ', [.. Measure(isMonitor: true), .. Measure(isMonitor: false)]));
        return 0;
    }

    /// <summary>A static constructor takes a free lock that is reserved for a thread which needs the same class.</summary>
    public static int Initialize()
    {
        var other = new Thread(static () =>
        {
            Monitor.Enter(SharedGate);
            Monitor.Exit(SharedGate);
            Console.WriteLine(Initialized.Text);
        });
        lock (SharedGate)
        {
            other.Start();
            Thread.Sleep(200);
        }

        Console.WriteLine(Initialized.Text);
        other.Join();
        return 0;
    }

    private static long Measure(bool isMonitor, bool sleeps, bool tries)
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
        while (!(tries ? Tried() : Locked(Work)))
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

        bool Tried()
        {
            if (!(isMonitor ? Monitor.TryEnter(monitor) : gate.TryEnter()))
            {
                Thread.Sleep(1);
                return false;
            }

            bool isOver = Work();
            Action exit = isMonitor ? () => Monitor.Exit(monitor) : gate.Exit;
            exit();
            return isOver;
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

    private static class Initialized
    {
        static Initialized()
        {
            lock (SharedGate)
            {
                Text = "initialized";
            }
        }

        public static string Text { get; }
    }
}
