using System.Diagnostics;

namespace SimGraph.HostedPrograms;

// These programs block on tasks on purpose, to show how the pool reacts.
#pragma warning disable VSTHRD002

/// <summary>Measures how the pool and the timers behave. Each result is a line with a name and a number.</summary>
internal static class Scheduling
{
    private const int Rounds = 100;

    public static async Task<int> RunAsync(string what)
    {
        ThreadPool.GetMinThreads(out int min, out _);
        Print("processors", Environment.ProcessorCount);
        Print("min", min);
        switch (what)
        {
            case "raise":
                ThreadPool.SetMinThreads(50, 1);
                Print("raised-sleeps", await MeasureAsync(20, static () => Thread.Sleep(10_000)));
                break;
            case "workers":
                await CountWorkersAsync();
                await MeasureTimersAsync();
                Print("waits", await MeasureAsync(20, static () => Task.Delay(10_000).Wait()));
                Print("threads", ThreadPool.ThreadCount);
                break;
            case "sleeps":
                Print("sleeps", await MeasureAsync(20, static () => Thread.Sleep(10_000)));
                break;
            case "stalls":
                Print("stalled", MeasureStalls());
                break;
            case "limited":
                ThreadPool.SetMaxThreads(min, 1);
                await MeasureAsync(20, static () => Task.Delay(100).Wait());
                break;
            case "background":
                OutliveMain();
                break;
        }

        return 0;
    }

    private static void Print(string name, double value) => Console.WriteLine($"{name} {value:0}");

    private static async Task CountWorkersAsync()
    {
        var workers = new List<Thread>();
        for (int i = 0; i < Rounds; i++)
        {
            await Task.Delay(1);
            workers.Add(Thread.CurrentThread);
        }

        Print("workers", workers.Distinct().Count());
    }

    private static async Task MeasureTimersAsync()
    {
        var delays = new List<double>();
        var sleeps = new List<double>();
        var ticks = new HashSet<long>();
        for (int i = 0; i < Rounds; i++)
        {
            long start = Stopwatch.GetTimestamp();
            await Task.Delay(20);
            delays.Add(Stopwatch.GetElapsedTime(start).TotalMicroseconds - 20_000);
            start = Stopwatch.GetTimestamp();
            Sleep();
            sleeps.Add(Stopwatch.GetElapsedTime(start).TotalMicroseconds - 1_000);
            ticks.Add(Environment.TickCount64 % 4);
        }

        Print("earliest-delay", delays.Min());
        Print("latest-delay", delays.Max());
        Print("earliest-sleep", sleeps.Min());
        Print("latest-sleep", sleeps.Max());
        Print("tick-phases", ticks.Count);

        static void Sleep() => Thread.Sleep(1);
    }

    /// <summary>Returns the milliseconds until the last of several blocking work items has started.</summary>
    private static async Task<double> MeasureAsync(int items, Action block)
    {
        var watch = Stopwatch.StartNew();
        long[] starts = await Task.WhenAll(Enumerable.Range(0, items).Select(_ => Task.Run(() =>
        {
            long start = watch.ElapsedMilliseconds;
            block();
            return start;
        })));
        return starts.Max();
    }

    private static double MeasureStalls()
    {
        const int Sleeps = 20_000;
        var watch = Stopwatch.StartNew();
        for (int i = 0; i < Sleeps; i++)
        {
            Thread.Sleep(1);
        }

        return watch.ElapsedMilliseconds - Sleeps;
    }

    private static void OutliveMain()
    {
        new Thread(static () =>
        {
            Thread.Sleep(100);
            Thread.CurrentThread.IsBackground = true;
            Thread.Sleep(Timeout.Infinite);
        }).Start();
        var late = new Thread(static () =>
        {
            Thread.Sleep(200);
            Print("foreground", 1);
        })
        { IsBackground = true };
        late.Start();
        late.IsBackground = false;
    }
}
