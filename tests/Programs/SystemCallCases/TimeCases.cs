using System.Diagnostics;

namespace SimGraph.SystemCallCases;

internal static class TimeCases
{
    private const int Absolute = 1;
    private const long Second = 1000L * Millisecond;

    public static void SleepsLastAtLeastTheirTime()
    {
        long start = Now(Monotonic);
        Show((Call("nanosleep", Longs(0, Millisecond), 0), Now(Monotonic) - start >= Millisecond));
        long end = Now(Monotonic) + Millisecond;
        Show((Call("clock_nanosleep", Monotonic, Absolute, Longs(end / Second, end % Second), 0), Now(Monotonic) >= end));
        Show(Call("clock_nanosleep", WallClock, Absolute, Longs(1, 0), 0));
        Show(Call("nanosleep", Longs(0, Second), 0));
        Show(Call("nanosleep", Longs(-1, 0), 0));
        Show(Call("clock_gettime", 99, new long[2]));
        Show(Call("time", 0) <= Now(WallClock) / Second);
    }

    // The .NET runtime calibrates its spin loops in this way.
    public static void ReadingsAroundWorkDifferByMoreThanAMicrosecond()
    {
        long longer = Enumerable.Range(0, 10).Count(static _ =>
        {
            long start = Stopwatch.GetTimestamp();
            for (int rounds = 0; Interlocked.Increment(ref rounds) < 100_000;)
            {
            }

            return Stopwatch.GetTimestamp() - start > Stopwatch.Frequency / 1_000_000;
        });
        Show(longer > 5);
    }

    public static void Alarms()
    {
        Show(Call("alarm", 100_000));
        Show(StatusOf(Fork(static () => Show(Call("alarm", 0)))));
        Show(Call("alarm", 0) > 90_000);
        Show(StatusOf(Fork(static () =>
        {
            SetHandler(SigAlarm, DefaultAction);
            Must("setitimer", 0, Longs(0, 0, 0, 1000), 0);
            Call("pause");
        })));
    }

    public static void TimersSendSignals()
    {
        Block(SigUser1);
        long timer = Number(id => Call("timer_create", Monotonic, Ints([77, 0, SigUser1, .. new int[13]]), id));
        int[] info = new int[32];
        Show(Call("timer_settime", timer, 0, Longs(0, 0, 0, Millisecond), 0));
        Show((Call("rt_sigtimedwait", SignalSet(SigUser1), info, 0, 8), info[2], info[6]));
        Show(Call("timer_delete", timer));
        Show(Call("timer_delete", timer));
    }

    public static void TimerDescriptors()
    {
        long timer = Must("timerfd_create", Monotonic, NonBlocking);
        long[] count = [0], setting = new long[4];
        Show(Call("read", timer, count, 8));
        Show(Call("timerfd_settime", timer, 0, Longs(0, 0, 0, Millisecond), 0));
        WaitFor(timer);
        Show((Call("read", timer, count, 8), count[0], Poll(timer)));
        Must("timerfd_settime", timer, 0, Longs(0, Millisecond, 0, Millisecond), 0);
        Must("nanosleep", Longs(0, 5 * Millisecond), 0);
        WaitFor(timer);
        Show((Call("read", timer, count, 8), count[0] >= 5));
        Show((Call("timerfd_settime", timer, 0, Longs(0, 0, 100_000, 0), setting), setting[1]));
        Show((Call("timerfd_gettime", timer, setting), setting[2] > 90_000, Poll(timer)));
        Show(Call("timerfd_settime", timer, Absolute, Longs(0, 0, 0, 1), 0));
        Show(Poll(timer, Readable, timeout: -1));
    }

    private static long Now(int clock)
    {
        long[] time = new long[2];
        Must("clock_gettime", clock, time);
        return (time[0] * Second) + time[1];
    }
}
