// A thread that spins never waits, so virtual time would stand still, and a spin with a limit would never end. After some rounds without a
// write, it therefore naps until another thread takes a step or some time has passed, much as SpinWait itself does.

using Microsoft.Coyote.Runtime;

namespace SimGraph.Coyote.Hooks.Patched;

/// <summary>Lets the threads of a schedule wait, sleep and spin on its virtual clock.</summary>
internal sealed class ScheduleWaits(Schedule schedule)
{
    private const int YieldsBeforeNaps = 20;
    private const int YieldsBeforeLongNaps = 300;
    private const int NapMillisecondsMax = 60_000;
    private const int SpinsOfDotNetMax = 1000;

    // The limit of a blocking wait mostly guards a test against a hang, so only a tenth of a stall can make it expire.
    internal const int StallsPerLimit = 10;

    private readonly List<BlockedThread> _blocked = [];
    private int _progress;

    /// <summary>The threads that wait or sleep. Those that the end of the schedule has interrupted stay in it.</summary>
    internal IReadOnlyList<BlockedThread> Blocked => _blocked;

    /// <summary>Notes a step of the calling thread.</summary>
    internal void Count(ScheduleThread thread)
    {
        thread.SpinsOfDotNet = 0;
        _progress += thread.Yields > YieldsBeforeNaps ? 0 : 1;
    }

    /// <summary>Pauses until the condition holds. Returns false if the limit expires first.</summary>
    internal bool Until(Func<bool> condition, int milliseconds) => Until(condition, condition, milliseconds);

    /// <summary>Repeats an attempt until it succeeds. Returns false if the limit expires first.</summary>
    /// <param name="attempt">Runs on the calling thread.</param>
    /// <param name="isWoken">Whether the next attempt is worthwhile. Any thread may ask that.</param>
    /// <param name="milliseconds">The limit.</param>
    internal bool Until(Func<bool> attempt, Func<bool> isWoken, int milliseconds) =>
        Until(attempt, isWoken, milliseconds, schedule.Time.LongestStall / StallsPerLimit);

    internal object? Sleep(ScheduleThread thread, int milliseconds)
    {
        if (milliseconds < Timeout.Infinite)
        {
            return null;
        }

        if (milliseconds is 0 or 1 && !thread.IsCalledByUser)
        {
            Spin(thread, mayLast: false);
        }
        else if (milliseconds == 0)
        {
            Yield(thread);
        }
        else
        {
            Until(static () => false, static () => false, milliseconds, schedule.Time.LongestStall);
        }

        return ScheduleCall.Done;
    }

    /// <summary>One round of a spin. Those before .NET blocks take no step, because their number depends on the machine.</summary>
    /// <param name="thread">The calling thread.</param>
    /// <param name="mayLast">Whether the spin is known to last until another thread acts.</param>
    internal void Spin(ScheduleThread thread, bool mayLast)
    {
        if (mayLast || thread.IsCalledByUser || ++thread.SpinsOfDotNet > SpinsOfDotNetMax)
        {
            Yield(thread);
        }
    }

    internal void Yield(ScheduleThread thread)
    {
        SchedulingPoint.Yield();
        schedule.ThrowIfEnded();
        if (++thread.Yields <= YieldsBeforeNaps)
        {
            (thread.NapMilliseconds, thread.HasReadClock) = (1, false);
            return;
        }

        int progress = _progress;
        TimeSpan end = schedule.Time.Now + TimeSpan.FromMilliseconds(thread.NapMilliseconds);
        bool HasProgress() => _progress != progress;
        Until(HasProgress, HasProgress, thread.NapMilliseconds, TimeSpan.Zero);

        // Longer naps reach a distant limit or timer within the steps of a schedule.
        if (schedule.Time.Now >= end && (thread.HasReadClock || thread.Yields > YieldsBeforeLongNaps))
        {
            thread.NapMilliseconds = Math.Min(NapMillisecondsMax, thread.NapMilliseconds + 1 + (thread.NapMilliseconds / 10));
        }
    }

    private bool Until(Func<bool> attempt, Func<bool> isWoken, int milliseconds, TimeSpan stall)
    {
        bool isDone = attempt();
        if (isDone || milliseconds == 0)
        {
            return isDone;
        }

        bool hasExpired = false;
        using ITimer? limit = milliseconds == Timeout.Infinite ? null : schedule.Time.CreateTimer(() => hasExpired = true, stall);
        limit?.Change(TimeSpan.FromMilliseconds(milliseconds), Timeout.InfiniteTimeSpan);
        var blocked = new BlockedThread(ScheduleThread.Current!);
        _blocked.Add(blocked);
        try
        {
            while (!isDone && !hasExpired)
            {
                Operation.PauseUntil(() => hasExpired || isWoken());
                schedule.ThrowIfEnded();
                isDone = attempt();
            }
        }
        finally
        {
            // The threads of an ended schedule unwind concurrently.
            if (schedule.IsRunning)
            {
                _blocked.Remove(blocked);
            }
        }

        return isDone;
    }
}
