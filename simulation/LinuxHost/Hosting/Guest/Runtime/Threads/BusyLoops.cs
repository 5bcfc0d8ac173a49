// Computing takes no virtual time, so a loop that waits for a timer or for the clock would never end. A thread therefore pauses after each
// round of the calls that are typical of such loops. The pauses grow with the duration of the loop, so that a long wait costs few rounds
// and ends at most 3 % late. They are bounded, because a long computation looks the same and may have a timeout.
//
// After thousands of spins or clock readings, a thread pauses for 1 to 250 ms. Even one short call in the loop, such as a regex match, may
// have a timeout. So a long pause is taken in parts of 25 ms, with a tenth of a round of the same calls between them.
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
        Pause(AccessesPerRound, Now, ComputingPauseMillisecondsMax);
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
            Pause(PreciseReadingsPerRound, first, PollingPauseMillisecondsMax);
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
        if (++_step.CoarseReadings < CallsBeforePause(CoarseReadingsPerRound))
        {
            return;
        }

        if (ThreadControl.Self is { Initializers: > 0 })
        {
            // A static constructor cannot pause, because the runtime would block the other threads that need its class.
            _step.CoarseReadings = 0;
            machine.World.Scheduler.Elapse(TimeSpan.TicksPerMillisecond);
        }

        Pause(CoarseReadingsPerRound, Now, PollingPauseMillisecondsMax);
    }

    public void OnSpin()
    {
        ForgetEarlierSteps();
        if (++_step.Spins >= CallsBeforePause(SpinsPerRound))
        {
            bool pollsClock = _step.CoarseReadings + (Now - _precise.Last > ReadingGapMax ? 0 : _precise.Count) >= _step.Spins / 2;
            Pause(SpinsPerRound, Now, pollsClock ? PollingPauseMillisecondsMax : 1);
        }
    }

    private int CallsBeforePause(int round) =>
        ThreadControl.Self?.BusyLoop is { Remaining: > 0 } loop && loop.Round == round && IsContinued(loop, Now)
            ? round / (PollingPauseMillisecondsMax / PartMilliseconds) : round;

    // A pool worker also runs the work of other processes.
    private bool IsContinued(Loop loop, TimeSpan time) => loop.Owner == this && time - loop.Resumed <= RoundGapMax;

    private void ForgetEarlierSteps()
    {
        if (_step.Number != machine.World.Scheduler.Steps)
        {
            _step = (machine.World.Scheduler.Steps, 0, 0);
        }
    }

    private void Pause(int round, TimeSpan roundStart, int millisecondsMax)
    {
        if (ThreadControl.Self is not { Initializers: 0 } self)
        {
            return;
        }

        (TimeSpan since, int remaining) =
            self.BusyLoop is { } loop && IsContinued(loop, roundStart) ? (loop.Since, loop.Round == round ? loop.Remaining : 0)
            : (roundStart, 0);
        int pause = remaining > 0 ? remaining : (int)Math.Clamp((Now - since).TotalMilliseconds / DurationPerPause, 1, millisecondsMax);
        int part = Math.Min(pause, PartMilliseconds);
        threads.PauseBusyThread(part);
        self.BusyLoop = new Loop(this, round, since, Now, pause - part);
    }

    /// <summary>The latest busy loop of a thread.</summary>
    /// <param name="Owner">Identifies its process.</param>
    /// <param name="Round">The number of calls that earned its latest pause, which differs for each kind of call.</param>
    /// <param name="Since">When it began.</param>
    /// <param name="Resumed">When it last resumed.</param>
    /// <param name="Remaining">The milliseconds of its pause that remain.</param>
    internal sealed record Loop(BusyLoops Owner, int Round, TimeSpan Since, TimeSpan Resumed, int Remaining);
}
