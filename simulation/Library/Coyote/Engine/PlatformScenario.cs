// One schedule of a test. When all tasks wait, the earliest timers fire, each as a task of its own. So work that is due at the same
// moment races. CoyoteTestTime says when timers may fire sooner.

using System.Reflection;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Platform;
using SimGraph.Runtime;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Coyote.Engine;

/// <summary>Runs a function on a new platform, and advances its clock.</summary>
internal sealed class PlatformScenario
{
    private const int TimersOfRest = 20;

    private readonly CoyoteClock _clock = new();
    private bool _hasEnded;

    /// <summary>Explores a test. The signature has only types that the original and the rewritten copy of this assembly share.</summary>
    /// <returns>The seed and the report of a failure, or null and the summary of a pass.</returns>
    internal static (uint? FailedSeed, bool IsLiveness, string Text) Explore(
        Delegate scenario, Assembly program, string method, string name, int schedules, int steps, TimeSpan longestStall,
        bool allowsCancelledLoops, IReadOnlyList<string> accepted, Func<string, string> commandsOf)
    {
        LocalSecrets.AddProgram(Path.GetDirectoryName(program.Location)!);
        var options = new CoyoteTestOptions { StepLimit = steps, LongestStall = longestStall, AllowsCancelledLoops = allowsCancelledLoops };
        var leaks = new LeakSearch(accepted);
        var play = (Func<IPlatform, Task>)scenario;
        Task RunAsync(ulong seed) => new PlatformScenario().RunAsync(play, seed, options, leaks);
        var search = new ScheduleSearch(program, method, name, RunAsync, steps, leaks)
        {
            Repetition = seed => new PlatformScenario().RepeatAsync(play, seed, options, leaks),
        };
        CoyoteOutcome outcome = Run(search, (uint)schedules);
        string replay = outcome.TraceFile is { } trace ? commandsOf(trace) : string.Empty;
        return outcome.Failure(name, replay) is { } failure
            ? (outcome.Seed, outcome.Bug is null || CoyoteTrace.IsLiveness(outcome.Bug), failure + LocalSecrets.Hide(leaks.Others))
            : (null, false, $"{name}: {SummaryOf(outcome)}{leaks.Summary}");
    }

    private static CoyoteOutcome Run(ScheduleSearch search, uint schedules)
    {
        using var hangs = new BlockedThreadWatch();
        StepLog.HasOverlapped = false;
        VisitedStates.OfTest = new VisitedStates();

        // Its first call measures the speed of the clock, which would take virtual time in one schedule only.
        _ = Thread.GetCurrentProcessorId();
        return search.Run(schedules);
    }

    private static string SummaryOf(CoyoteOutcome outcome) => outcome switch
    {
        { Schedules: 0 } => "no schedule ran, because an environment variable selects another test",
        { Trace: not null } => "the replayed schedule held; no other schedule was checked",
        _ => $"{outcome.Schedules} schedules from seed {outcome.Seed} held "
            + $"({outcome.Paths} distinct, at most {outcome.LongestSteps} steps). "
            + (StepLog.HasOverlapped ? "They are a sample, so others may still fail."
                : "No two threads ever ran concurrently, so no race on memory was tested: start the work with Task.Run."),
    };

    private async Task RunAsync(Func<IPlatform, Task> scenario, ulong seed, CoyoteTestOptions options, LeakSearch leaks)
    {
        var schedule = Schedule.Begin(_clock, seed, options);
        var platform = new CoyotePlatform("localhost", _clock, new CoyoteNetwork(), new CoyoteSockets());
        TestEnds.Expect();
        var time = Task.Run(() => AdvanceTime(schedule));
        await scenario(platform);
        var end = new EndCheck(schedule, _clock, platform);
        end.Begin();
        _hasEnded = true;
        await time;
        WaitUntilQuiet();
        Violation[] left = end.Conclude(leaks, options.AllowsCancelledLoops);
        leaks.Count(left);
        CheckForgottenTasks(schedule);
        Specification.Assert(!schedule.Locks.HasDeadlock, Schedule.Deadlock);
        FinishStaticConstructors(schedule);
        Specification.Assert(!leaks.NeedsGrowth, LeakSearch.Unmeasured);
        string? leak = leaks.FailureOf(left)?.Message;
        Specification.Assert(leak is null, "{0}", leak);
        TestEnds.Confirm();
    }

    private async Task RepeatAsync(Func<IPlatform, Task> scenario, ulong seed, CoyoteTestOptions options, LeakSearch leaks)
    {
        var schedule = Schedule.Begin(_clock, seed, options);
        GrowthWatch watch = schedule.Tasks.Watch = leaks.Watch;
        for (bool goesOn = !watch.IsComplete; goesOn; goesOn = !watch.NeedsNewProcess)
        {
            _hasEnded = false;
            var time = Task.Run(() => AdvanceTime(schedule));
            await scenario(new CoyotePlatform("localhost", _clock, new CoyoteNetwork(), new CoyoteSockets()));
            _hasEnded = true;
            await time;
            int timers = watch.NeedsRest ? TimersOfRest : 0;
            Rest(schedule, timers);
            watch.IsResting = true;
            Rest(schedule, timers);
            using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
            watch.EndCycle();
        }

        FinishStaticConstructors(schedule);
    }

    private void Rest(Schedule schedule, int timers)
    {
        WaitUntilQuiet();
        for (int round = 0; round < timers && _clock.HasTimers; round++)
        {
            FireEarliestTimers(schedule, isOvertaking: false);
            WaitUntilQuiet();
        }
    }

    private static void WaitUntilQuiet()
    {
        object runtime = CoyoteInternals.RuntimeOfThread!;
        object self = CoyoteInternals.OperationOfThread!;

        // The step updates which operations can run.
        SchedulingPoint.Interleave();
        Operation.PauseUntil(() => !CoyoteInternals.CanAnotherRun(runtime, self));
    }

    private static void CheckForgottenTasks(Schedule schedule)
    {
        string? problem = schedule.Hidden.Describe() ?? ForgottenTasks.ProblemOf(CoyoteInternals.TasksOf(schedule.Runtime));
        Specification.Assert(problem is null, "{0}", problem);
    }

    private static string? UnfinishedClassOf(Schedule schedule)
    {
        using ScheduleThread.Scope atomic = ScheduleThread.Current!.EnterScheduler();
        return schedule.Classes.UnfinishedName;
    }

    // The end of a schedule interrupts its threads, and .NET never repeats a static constructor that has failed.
    private void FinishStaticConstructors(Schedule schedule)
    {
        while (schedule.IsRunning && UnfinishedClassOf(schedule) is { } type)
        {
            Specification.Assert(
                _clock.HasTimers,
                "The static constructor of {0} still waits at the end of the test, so no later schedule could use the class. "
                    + "Let it finish before the test ends.",
                type);
            schedule.ThrowIfEnded();
            FireEarliestTimers(schedule, isOvertaking: false);
            WaitUntilQuiet();
        }
    }

    private void AdvanceTime(Schedule schedule)
    {
        object self = CoyoteInternals.OperationOfThread!;
        bool IsBusy() => CoyoteInternals.CanAnotherRun(schedule.Runtime, self);
        while (true)
        {
            Operation.PauseUntil(() => _hasEnded || (_clock.HasTimers && (!IsBusy() || schedule.Time.MayOvertake)));
            if (_hasEnded || !schedule.IsRunning)
            {
                return;
            }

            FireEarliestTimers(schedule, isOvertaking: IsBusy());
        }
    }

    private static void FireEarliestTimers(Schedule schedule, bool isOvertaking)
    {
        foreach (Action callback in schedule.Time.Advance(isOvertaking))
        {
            _ = Task.Run(() => Fire(callback));
        }
    }

    private static void Fire(Action callback)
    {
        try
        {
            callback();
        }
        catch (Exception exception) when (exception is not ThreadInterruptedException)
        {
            Specification.Assert(false, "The callback of a timer failed: {0}", FailureText.Of(exception));
        }
    }
}
