using System.Diagnostics;

namespace SimGraph.HostedPrograms;

/// <summary>Time and chance.</summary>
internal static class Clocks
{
    /// <summary>Prints how many milliseconds each second of a minute has, by the monotonic and by the wall clock.</summary>
    public static int MeasureSeconds()
    {
        for (int i = 0; i < 60; i++)
        {
            var watch = Stopwatch.StartNew();
            DateTime before = DateTime.UtcNow;
            Thread.Sleep(1_000);
            Console.WriteLine($"{watch.ElapsedMilliseconds} {(DateTime.UtcNow - before).TotalMilliseconds:0}");
        }

        return 0;
    }

    public static async Task<int> WaitAsync()
    {
        var watch = Stopwatch.StartNew();
        DateTime before = DateTime.UtcNow;
        await Task.Delay(TimeSpan.FromDays(1));
        double hours = (DateTime.UtcNow - before).TotalHours;
        Console.WriteLine($"{watch.Elapsed.TotalHours:0} hours, {hours:0} by the wall clock, {Guid.NewGuid()} {Random.Shared.Next()}");
        return 0;
    }
}
