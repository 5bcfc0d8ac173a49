using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace SimGraph.HostedPrograms;

internal static partial class Clocks
{
    /// <summary>
    /// For one minute, prints the length of each second in milliseconds, according to the monotonic clock and the wall clock.
    /// </summary>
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

    /// <summary>
    /// Prints the length of a two-second sleep according to four Linux clocks: wall, monotonic, coarse wall and boot time.
    /// </summary>
    public static int MeasureSleep()
    {
        int[] clocks = [0, 1, 5, 7];
        double[] before = [.. clocks.Select(Read)];
        Thread.Sleep(2_000);
        Console.WriteLine(string.Join(' ', clocks.Zip(before, static (clock, start) => Math.Round(Read(clock) - start))));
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

    /// <summary>Polls each kind of clock for ten seconds, and prints the whole seconds that this has taken.</summary>
    public static int Poll()
    {
        Func<long>[] clocks =
        [
            static () => Stopwatch.GetTimestamp() / (Stopwatch.Frequency / 1_000), static () => Environment.TickCount64,
            static () =>
            {
                Thread.Yield();
                return DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
            },
        ];
        foreach (Func<long> milliseconds in clocks)
        {
            var watch = Stopwatch.StartNew();
            for (long end = milliseconds() + 10_000; milliseconds() <= end;)
            {
            }

            Console.WriteLine(watch.Elapsed.Seconds);
        }

        return 0;
    }

    /// <summary>Works for five seconds without waiting, in short parts that each read the clock for their timeout.</summary>
    public static int Match()
    {
        var digits = new Regex("[0-9]+", RegexOptions.None, TimeSpan.FromMilliseconds(50));
        for (long end = Environment.TickCount64 + 5_000; Environment.TickCount64 <= end && digits.IsMatch("order 7");)
        {
        }

        Console.WriteLine("matched");
        return 0;
    }

    /// <summary>Polls a clock, and then sleeps 1,000 times between batches of readings. Prints the whole seconds of the sleeps.</summary>
    public static int SleepAfterPolling()
    {
        var watch = Stopwatch.StartNew();
        while (watch.Elapsed.TotalSeconds < 9)
        {
        }

        watch.Restart();
        for (int reading = 1; reading <= 600_000; reading++)
        {
            _ = Stopwatch.GetTimestamp();
            if (reading % 600 == 0)
            {
                Thread.Sleep(1);
            }
        }

        Console.WriteLine(watch.Elapsed.Seconds);
        return 0;
    }

    /// <summary>Polls a clock, and prints the milliseconds that a few spins take afterwards.</summary>
    public static int SpinAfterPolling()
    {
        var watch = Stopwatch.StartNew();
        while (watch.ElapsedMilliseconds < 9_100)
        {
        }

        watch.Restart();
        for (int spin = 0; spin < 500; spin++)
        {
            Thread.SpinWait(1);
        }

        Console.WriteLine(watch.ElapsedMilliseconds);
        return 0;
    }

    public static int PollInInitializer()
    {
        Console.WriteLine(SlowInitializer.Text);
        return 0;
    }

    /// <summary>
    /// Prints the ticks that reading some JSON takes, for which only the first run of a real process fills the library's caches. Fails if
    /// two of the objects have the same time, or if the library advances the clock for an object that reads none.
    /// </summary>
    public static int MeasureJson()
    {
        var watch = Stopwatch.StartNew();
        Dated[] objects = JsonSerializer.Deserialize<Dated[]>("[{}, {}, {}]")!;
        Console.WriteLine($"{watch.Elapsed.Ticks} ticks");
        long[] times = [.. objects.SelectMany(static one => (long[])[one.Timestamp, one.Created.Ticks])];
        bool hasAdvanced = TicksOf(static () => JsonSerializer.Deserialize<Undated>("{}")) != TicksOf(static () => { });
        return hasAdvanced ? 1 : times.Length - times.Distinct().Count();
    }

    private static long TicksOf(Action work)
    {
        long start = Stopwatch.GetTimestamp();
        work();
        return Stopwatch.GetTimestamp() - start;
    }

    private static double Read(int clock) => ReadTime(clock, out TimeSpecification time) == 0
        ? time.Seconds + (time.Nanoseconds / 1e9) : throw new InvalidOperationException($"there is no clock {clock}");

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int ReadTime(int clock, out TimeSpecification time);

    private readonly record struct TimeSpecification(long Seconds, long Nanoseconds);

    public sealed class Undated
    {
        public int Number { get; set; }
    }

    public sealed class Dated
    {
        public long Timestamp { get; } = Stopwatch.GetTimestamp();

        public DateTime Created { get; } = DateTime.UtcNow;
    }

    /// <summary>Prints the times that the runtime keeps for this process's timers. None may come from the real clock.</summary>
    public static async Task<int> DescribeTimerQueueAsync()
    {
        Task delay = Task.Delay(TimeSpan.FromSeconds(1));
        Type type = typeof(Timer).Assembly.GetType("System.Threading.TimerQueue", throwOnError: true)!;
        object queue = ((Array)type.GetProperty("Instances")!.GetValue(null)!).GetValue(Thread.GetCurrentProcessorId())!;
        foreach (FieldInfo field in type.GetFields(BindingFlags.Instance | BindingFlags.NonPublic))
        {
            Console.WriteLine($"{field.Name} {field.GetValue(queue) as long?}");
        }

        await delay;
        return 0;
    }

    private static class SlowInitializer
    {
        static SlowInitializer()
        {
            for (long end = Environment.TickCount64 + 20; Environment.TickCount64 < end;)
            {
            }

            Text = "initialized";
        }

        public static string Text { get; }
    }
}
