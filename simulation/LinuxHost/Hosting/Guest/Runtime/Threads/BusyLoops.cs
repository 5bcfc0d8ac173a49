// Computing takes no virtual time, so a loop that waits for a timer or for the clock would never end. A thread therefore pauses after each
// round of the calls that are typical of such loops. The pauses grow with the duration of the loop, so that a long wait costs few rounds
// and ends at most 3 % late. They are bounded, because a long computation looks the same and may have a timeout.
//
// After thousands of spins or clock readings, a thread pauses for 1 to 250 ms. Even one short call in the loop, such as a regex match, may
// have a timeout. So a long pause is taken in parts of 25 ms, with a tenth of a round between them.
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
    private const int ComputingPauseMillisecondsMax = 25;
    private const int PollingPauseMillisecondsMax = 250;
    private const int PartMilliseconds = 25;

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
        Pause(Now, ComputingPauseMillisecondsMax);
        return true;
    }

    /// <summary>Counts the basic blocks whose switch points were <see cref="HotPoints"/>.</summary>
    public void OnSkipped(int blocks) => _accesses += blocks / SkippedBlocksPerAccess;

    /// <summary>Called before a precise clock is read. Ensures that it has advanced since the last reading.</summary>
    public void OnPreciseReading()
    {
        _precise = Now - _precise.Last > ReadingGapMax ? (1, Now, Now) : (_precise.Count + 1, _precise.First, Now);
        if (_precise.Count >= CallsBeforePause(PreciseReadingsPerRound))
        {
            TimeSpan first = _precise.First;
            _precise = (0, Now, Now);
            Pause(first, PollingPauseMillisecondsMax);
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
        if (++_step.CoarseReadings >= CallsBeforePause(CoarseReadingsPerRound))
        {
            Pause(Now, PollingPauseMillisecondsMax);
        }
    }

    public void OnSpin()
    {
        ForgetEarlierSteps();
        if (++_step.Spins >= CallsBeforePause(SpinsPerRound))
        {
            bool pollsClock = _step.CoarseReadings + (Now - _precise.Last > ReadingGapMax ? 0 : _precise.Count) >= _step.Spins / 2;
            Pause(Now, pollsClock ? PollingPauseMillisecondsMax : 1);
        }
    }

    private int CallsBeforePause(int round) =>
        ThreadControl.Self?.BusyLoop is { Remaining: > 0 } loop && Now - loop.Resumed <= RoundGapMax
            ? round / (PollingPauseMillisecondsMax / PartMilliseconds) : round;

    private void ForgetEarlierSteps()
    {
        if (_step.Number != machine.World.Scheduler.Steps)
        {
            _step = (machine.World.Scheduler.Steps, 0, 0);
        }
    }

    private void Pause(TimeSpan roundStart, int millisecondsMax)
    {
        if (ThreadControl.Self is not { Initializers: 0 } self)
        {
            return;
        }

        (TimeSpan since, int remaining) =
            self.BusyLoop is { } loop && roundStart - loop.Resumed <= RoundGapMax ? (loop.Since, loop.Remaining) : (roundStart, 0);
        int pause = remaining > 0 ? remaining : (int)Math.Clamp((Now - since).TotalMilliseconds / DurationPerPause, 1, millisecondsMax);
        int part = Math.Min(pause, PartMilliseconds);
        threads.PauseBusyThread(part);
        self.BusyLoop = (since, Now, pause - part);
    }
}
