// Computing takes no virtual time, so a loop that waits for a timer or for the clock would never end. A thread therefore pauses after each
// round of the calls that are typical of such loops. The pauses grow with the duration of the loop, so that a long wait costs few rounds
// and ends at most 3 % late. They are bounded, because a long computation looks the same and may have a timeout. So may each of its parts,
// such as the match of a regular expression. A loop that keeps reading a clock therefore gets shorter rounds, instead of longer pauses.
//
// After hundreds or thousands of spins or clock readings, a thread pauses for 1 to 25 ms.
//
// Two readings of Stopwatch or DateTime.UtcNow differ by at least 100 ns.

using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Guest.Runtime.Threads;

/// <summary>Lets virtual time pass for the threads of a process that do not wait.</summary>
internal sealed class BusyLoops(Machine machine, ThreadControl threads)
{
    private const int AccessesPerRound = 100_000;
    private const int PreciseReadingsPerRound = 5_000;
    private const int CoarseReadingsPerRound = 50_000;
    private const int SpinsPerRound = 1_000;

    // Skipped code is fast. At full weight, a password hash would take seconds of virtual time.
    private const int SkippedBlocksPerAccess = 8;

    private const int DurationPerPause = 32;
    private const int PauseMillisecondsMax = 25;
    private const int RoundDivisorMax = 10;

    // A longer time between two readings, or between two rounds, means that the thread has waited for something.
    private static readonly TimeSpan ReadingGapMax = TimeSpan.FromMicroseconds(10);
    private static readonly TimeSpan RoundGapMax = TimeSpan.FromMilliseconds(5);

    private int _accesses;
    private long _lastReading = long.MinValue;
    private (int Count, TimeSpan First, TimeSpan Last) _precise;

    // Counted within a step, because the framework makes some of these calls only in the first run of a warm process.
    private (long Number, int CoarseReadings, int Spins) _step;

    private TimeSpan Now => machine.World.Now;

    /// <summary>Called at a switch point. Returns whether the thread has paused.</summary>
    public bool OnAccess()
    {
        if (++_accesses < AccessesPerRound)
        {
            return false;
        }

        _accesses = 0;
        Pause(Now);
        return true;
    }

    /// <summary>Counts the basic blocks whose switch points were <see cref="HotPoints"/>.</summary>
    public void OnSkipped(int blocks) => _accesses += blocks / SkippedBlocksPerAccess;

    /// <summary>Called before a precise clock is read. Ensures that it has advanced since the last reading.</summary>
    public void OnPreciseReading()
    {
        _precise = Now - _precise.Last > ReadingGapMax ? (1, Now, Now) : (_precise.Count + 1, _precise.First, Now);
        if (_precise.Count >= Shortened(PreciseReadingsPerRound))
        {
            TimeSpan first = _precise.First;
            _precise = (0, Now, Now);
            Pause(first);
        }

        // A slow clock may need a second tick.
        for (int ticks = 0; ticks < 2 && machine.Clock.MonotonicTicks == _lastReading; ticks++)
        {
            machine.World.Scheduler.Elapse(1);
        }

        _lastReading = machine.Clock.MonotonicTicks;
    }

    public void OnCoarseReading()
    {
        ForgetEarlierSteps();
        if (++_step.CoarseReadings >= Shortened(CoarseReadingsPerRound))
        {
            Pause(Now);
        }
    }

    public void OnSpin()
    {
        ForgetEarlierSteps();
        int pollingRound = Shortened(SpinsPerRound);
        bool pollsClock = _step.CoarseReadings + (Now - _precise.Last > ReadingGapMax ? 0 : _precise.Count) >= pollingRound / 2;
        if (++_step.Spins >= (pollsClock ? pollingRound : SpinsPerRound))
        {
            Pause(Now, pollsClock ? PauseMillisecondsMax : 1);
        }
    }

    // Rounds begin to shrink when the pauses have stopped growing.
    private int Shortened(int round) => ThreadControl.Self?.BusyLoop is { } loop && Now - loop.Resumed <= RoundGapMax
        ? round / (int)Math.Clamp((Now - loop.Since).TotalMilliseconds / DurationPerPause / PauseMillisecondsMax, 1, RoundDivisorMax)
        : round;

    private void ForgetEarlierSteps()
    {
        if (_step.Number != machine.World.Scheduler.Steps)
        {
            _step = (machine.World.Scheduler.Steps, 0, 0);
        }
    }

    private void Pause(TimeSpan roundStart, int millisecondsMax = PauseMillisecondsMax)
    {
        if (ThreadControl.Self is not { Initializers: 0 } self)
        {
            return;
        }

        TimeSpan since = self.BusyLoop is { } loop && roundStart - loop.Resumed <= RoundGapMax ? loop.Since : roundStart;
        threads.PauseBusyThread((int)Math.Clamp((Now - since).TotalMilliseconds / DurationPerPause, 1, millisecondsMax));
        self.BusyLoop = (since, Now);
    }
}
