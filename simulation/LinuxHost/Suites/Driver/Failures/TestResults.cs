using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Hosting.Suites.Driver.Failures;

/// <summary>Makes the verdict of tests the violation of their run.</summary>
internal static class TestResults
{
    private const int EventsMax = 200_000;

    /// <summary>Executes a plan with tests. A run whose events the caller receives is described.</summary>
    public static ScenarioOutcome Collect(
        ScenarioRequest request, TestPlan plan, Func<ScenarioRequest, TestPlan, ScenarioOutcome> execute)
    {
        TestRun run = TestPlan.RunOf(plan) with { IsDescribed = plan.Test.IsDescribed || request.TraceListener is not null };
        List<TraceRecord> events = [];
        ScenarioRequest listening = run.IsDescribed ? request with { TraceListener = request.TraceListener + Keep } : request;

        // References can be large, and only this process needs them.
        TestRun sent = run.Job is ConfirmJob job ? run with { Job = job with { Plan = job.Plan with { References = [] } } } : run;
        ScenarioOutcome outcome = execute(listening, plan with { Test = sent, Interruptions = null });
        RunResult world = outcome.Result;
        if (world.Stopped)
        {
            return outcome with { Result = world with { Workload = null } };
        }

        TestRunResult tests = world.Workload is TestRunResult result ? result with { Events = events } : OfLostSession(world, run);
        tests = run.IsSimultaneous ? SimultaneousResults.Judge(run, tests, world.Races) : RequestResults.Judge(run, tests);
        return outcome with { Result = Judge(world, tests) };

        void Keep(TraceRecord happened)
        {
            if (events.Count < EventsMax)
            {
                events.Add(happened);
            }
        }
    }

    /// <summary>Returns a result from which <see cref="Of"/> reads that of the tests.</summary>
    public static RunResult Judge(RunResult world, TestRunResult tests)
    {
        bool fails = tests.IsFailure || tests.Verdict == TestVerdict.NotSimulated;
        return world with { Violation = fails ? ViolationOf(tests, tests.Step, world.VirtualTime) : null, Workload = tests };
    }

    /// <summary>Returns null if the run had no tests, or was stopped.</summary>
    public static TestRunResult? Of(RunResult? world) =>
        world?.Workload is TestRunResult tests ? tests with { World = world with { Workload = null } } : null;

    public static Violation ViolationOf(TestRunResult result, long step, TimeSpan at) =>
        new Violation(ClassOf(result.Verdict), result.Test ?? TestPlan.MachineName, TextOf(result), step, at) { Detail = result.Signature }
            .WithException(result.ExceptionType, TextOf(result))
            .With(SectionKind.Note, result.Explanation.Select(static line => $"Why: {line}"));

    public static ViolationClass ClassOf(TestVerdict verdict) => verdict switch
    {
        TestVerdict.Hung => ViolationClass.Liveness,
        TestVerdict.Leak => ViolationClass.Leak,
        TestVerdict.UnobservedException => ViolationClass.Unhandled,
        TestVerdict.NotSimulated => ViolationClass.Harness,
        TestVerdict.NotRepeatable => ViolationClass.Nondeterminism,
        _ => ViolationClass.Safety,
    };

    private static string TextOf(TestRunResult result) => result switch
    {
        { Finding: { } finding } => finding.ToString(),
        { Stop: { } stop } => $"{stop.Title}\n{result.Message}",
        _ => result.Message,
    };

    // The process has died or was stuck in one step, or a service has failed before the tests began.
    private static TestRunResult OfLostSession(RunResult world, TestRun run)
    {
        Violation violation = world.Violation ?? new Violation(ViolationClass.Harness, "not-run", "A script has ended the test's machine.");
        return new TestRunResult
        {
            Verdict = ViolationText.VerdictOf(violation),
            Test = world.Workload as string ?? (run.Tests is [var first, ..] ? first.Name : null),
            Signature = violation.Name,
            Message = ViolationText.Of(violation),
            Frames = ViolationText.FramesOf(violation),
            Step = violation.Step,
        };
    }
}
