using System.Diagnostics;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Waiting is the subject here, so the real side waits about 0.1 s. Only lower bounds are checked.</summary>
internal static class TimerCases
{
    public static async Task NothingEndsEarlyByItsOwnClock()
    {
        bool delays = true, sleeps = true;
        for (int milliseconds = 1; milliseconds <= 10; milliseconds++)
        {
            long tick = Environment.TickCount64;
            await Task.Delay(milliseconds);
            delays &= Environment.TickCount64 - tick >= milliseconds;
            sleeps &= MeasureSleep(milliseconds) >= milliseconds;
        }

        Console.WriteLine($"delays by the tick count: {delays}, sleeps by a stopwatch: {sleeps}");
        Console.WriteLine($"less than a millisecond is no delay: {Task.Delay(TimeSpan.FromMicroseconds(900)).IsCompleted}");

        static double MeasureSleep(int milliseconds)
        {
            long start = Stopwatch.GetTimestamp();
            Thread.Sleep(milliseconds);
            return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
        }
    }

    public static async Task Callbacks()
    {
        var fired = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var timer = new Timer(_ => fired.TrySetResult(Thread.CurrentThread.IsThreadPoolThread), null, 3_600_000, 1);
        Console.WriteLine($"changed: {timer.Change(1, 1)}, on the pool: {await fired.Task}");
        using var periodic = new PeriodicTimer(TimeSpan.FromMilliseconds(1));
        Console.WriteLine($"tick: {await periodic.WaitForNextTickAsync()}");
        using var timeout = new CancellationTokenSource(1);
        await Outcome.PrintAsync("cancelled", () => Task.Delay(Timeout.Infinite, timeout.Token));
    }
}
