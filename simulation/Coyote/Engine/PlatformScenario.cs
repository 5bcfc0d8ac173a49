// One schedule of a user's test. Virtual time stands still while any task can run, as in the simulator: otherwise every time limit could
// expire at once, and correct code would fail. When all tasks wait, the earliest timers fire, each as a task of its own. So work that is
// due at the same moment races.

using System.Reflection;
using Microsoft.Coyote.Runtime;
using Microsoft.Coyote.Specifications;
using SimGraph.Coyote.Hooks;
using SimGraph.Coyote.Platform;
using SimGraph.Runtime;
using SimGraph.Simulation.Suites;

namespace SimGraph.Coyote.Engine;

/// <summary>Runs a function on a new platform, and advances its clock.</summary>
internal sealed class PlatformScenario
{
    private readonly CoyoteClock _clock = new();
    private bool _hasEnded;

    /// <summary>Explores a test. The signature has only types that the original and the rewritten copy of this assembly share.</summary>
    /// <returns>The seed and the report of a failure, or null and the summary of a pass.</returns>
    internal static (uint? FailedSeed, bool IsLiveness, string Text) Explore(
        Delegate scenario, Assembly program, string method, string name, int schedules, int steps)
    {
        var limits = new CoyoteLimits { UnfairSteps = (uint)steps / 5, PromiseSteps = (uint)steps, Steps = 2 * (uint)steps };
        var search = new ScheduleSearch(
            program, method, name, () => new PlatformScenario().RunAsync((Func<IPlatform, Task>)scenario), limits)
        {
            Explain = bug => BugReport.Of(bug, steps),
        };
        CoyoteOutcome outcome = search.Run((uint)schedules);
        string replay = $"simgraph repro \"{outcome.TraceFile}\" --assembly \"{program.Location}\"{Environment.NewLine}"
            + $"To debug it, run this test with {CoyoteTrace.ReplayVariable} set to that trace.";
        return outcome.Failure(name, replay) is { } failure
            ? (outcome.Seed, CoyoteTrace.IsLiveness(outcome.Bug ?? "liveness"), failure)
            : (null, false, $"{name}: {SummaryOf(outcome)}");
    }

    private static string SummaryOf(CoyoteOutcome outcome) => outcome switch
    {
        { Schedules: 0 } => "no schedule ran, because an environment variable selects another test",
        { Trace: not null } => "the replayed schedule held; no other schedule ran",
        _ => $"{outcome.Schedules} schedules from seed {outcome.Seed} held "
            + $"({outcome.Paths} distinct, at most {outcome.LongestSteps} steps). They are a sample, so others may still fail.",
    };

    private async Task RunAsync(Func<IPlatform, Task> scenario)
    {
        StepLog.Begin();
        CollectionCalls.Begin();
        var platform = new CoyotePlatform("localhost", _clock, new CoyoteNetwork(), new CoyoteSockets());
        Promise.Make<TestEnds>();
        var time = Task.Run(AdvanceTime);
        await scenario(platform);
        Specification.Assert(
            !platform.Alive.Any(), "Tasks still run at the end of the test: {0}. Stop their owners first.",
            string.Join(", ", platform.Alive));
        _hasEnded = true;
        await time;
        CheckForgottenTasks();
        Promise.Keep<TestEnds>();
    }

    private static void CheckForgottenTasks()
    {
        object runtime = CoyoteInternals.RuntimeOfThread!;
        object self = CoyoteInternals.OperationOfThread!;

        // The step updates which operations can run.
        SchedulingPoint.Interleave();
        Operation.PauseUntil(() => !CoyoteInternals.CanAnotherRun(runtime, self));
        string? problem = ForgottenTasks.ProblemOf(CoyoteInternals.TasksOf(runtime));
        Specification.Assert(problem is null, "{0}", problem);
    }

    private void AdvanceTime()
    {
        object runtime = CoyoteInternals.RuntimeOfThread!;
        object self = CoyoteInternals.OperationOfThread!;
        while (true)
        {
            Operation.PauseUntil(() => _hasEnded || (_clock.HasTimers && !CoyoteInternals.CanAnotherRun(runtime, self)));
            if (_hasEnded)
            {
                return;
            }

            foreach (Action callback in _clock.AdvanceToEarliest())
            {
                _ = Task.Run(() => Fire(callback));
            }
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
            Specification.Assert(false, "The callback of a timer failed: {0}", exception);
        }
    }
}
