using Microsoft.Coyote.Random;
using Microsoft.Coyote.Runtime;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Tests.Harness;
using Xunit;

namespace SimGraph.Coyote.Tests.Nodes;

/// <summary>
/// Blocks the scenario's main task while the others run, and advances time when they are all blocked. It does not spin, so a cluster
/// makes progress under unfair strategies too.
/// </summary>
internal sealed class ScheduleDriver(CoyoteSite site)
{
    private const int TimersPerWaitMax = 1000;
    private const int StepsPerTimerMax = 1000;
    private const int StepsPerCleanup = 64;
    private readonly object _runtime = CoyoteInternals.RuntimeOfThread!;
    private readonly Generator _random = Generator.Create();
    private int _steps;
    private int _openPhases;

    internal int Choose(int count) => _random.NextInteger(count);

    /// <summary>
    /// Runs a setup or a final check in few steps: threads switch only where they block, and no disk blocks them.
    /// </summary>
    internal async Task WithoutPreemptionAsync(Func<Task> phase)
    {
        SchedulingPoint.Suppress();
        _openPhases++;
        site.SetDisksInstant(true);
        await phase();
        _openPhases--;
        site.SetDisksInstant(_openPhases > 0);
        SchedulingPoint.Resume();
    }

    /// <summary>Runs the other tasks until a condition holds, and fails the schedule if it never does.</summary>
    /// <param name="expected">Describes the condition in that failure.</param>
    /// <param name="condition">Coyote's scheduler calls it, so it must not lock.</param>
    internal void RunUntil(string expected, Func<bool> condition)
    {
        for (int timers = 0; !condition(); timers++)
        {
            // Some timers fire early, so that ticks also race with work in progress.
            int timerStep = _steps + Choose(StepsPerTimerMax);
            bool isIdle = Pause(() => condition() || _steps > timerStep);
            if (!condition())
            {
                bool canProgress = site.FireNextTimer() || !isIdle;
                Assert.True(canProgress && timers < TimersPerWaitMax, $"Liveness bug: expected that {expected}");
            }
        }
    }

    /// <summary>Runs until all the tasks have ended, and throws the first one's exception.</summary>
    internal async Task FinishAsync(string expected, params Task[] tasks)
    {
        foreach (Task task in tasks)
        {
            RunUntil(expected, () => task.IsCompleted);
            await task;
        }
    }

    /// <summary>Runs a random number of steps, in half of the calls a small one. Returns earlier if all tasks are blocked.</summary>
    internal void RunSomeSteps(int stepsMax)
    {
        int end = _steps + Choose(_random.NextBoolean() ? stepsMax : stepsMax / 10);
        Pause(() => _steps > end);
    }

    /// <summary>Lets background work end, which an unfair strategy would postpone for as long as there is other work.</summary>
    internal void RunUntilBlocked() => Pause(static () => false);

    // Returns whether all other tasks are blocked.
    private bool Pause(Func<bool> until)
    {
        object self = CoyoteInternals.OperationOfThread!;

        // Coyote marks the tasks that the caller has unblocked only at the next step, so the first evaluation must pause.
        int firstStep = _steps + 1;
        Operation.PauseUntil(() =>
        {
            if (++_steps % StepsPerCleanup == 0)
            {
                CoyoteInternals.RemoveCompleted(_runtime);
            }

            return _steps > firstStep && (until() || !CoyoteInternals.CanAnotherRun(_runtime, self));
        });
        return !CoyoteInternals.CanAnotherRun(_runtime, self);
    }
}
