// Runs a scenario under Coyote's testing engine on many schedules, each a pure function of a seed. The engine is strict: anything that
// Coyote does not control (a real timer, a pool thread, a wall clock) is a failure rather than a warning, because such a schedule could not
// be replayed.
//
// SIMGRAPH_COYOTE_SEED sets the first seed and SIMGRAPH_COYOTE_FACTOR multiplies the number of schedules. `simgraph soak` supplies its own
// seeds.

using System.Globalization;
using Microsoft.Coyote;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.SystematicTesting;
using SimGraph.Simulation.Suites;
using Xunit;

namespace SimGraph.Coyote.Tests.Engine;

/// <summary>Explores the interleavings of a scenario.</summary>
internal static class CoyoteRunner
{
    private const uint DefaultSeed = 20_260_101;
    private const uint HangTimeoutMilliseconds = 60_000;

    private static uint FirstSeed => ReadSetting("SIMGRAPH_COYOTE_SEED", DefaultSeed);

    private static uint Factor => ReadSetting("SIMGRAPH_COYOTE_FACTOR", 1);

    /// <summary>Runs the scenario on the given number of schedules, times the factor, and fails with the bug report if one fails.</summary>
    /// <remarks>A session reports the states that the scenario adds to <c>states</c>.</remarks>
    internal static CoyoteOutcome Explore(
        string name, int schedules, Func<Task> scenario, CoyoteLimits? limits = null, VisitedStates? states = null)
    {
        if (SuiteExploration.Current is { } session)
        {
            return Serve(session, name, schedules, scenario, limits ?? new CoyoteLimits(), states);
        }

        CoyoteOutcome outcome = Search(name, schedules, scenario, limits);
        Check(name, outcome);
        return outcome;
    }

    /// <summary>Fails with the bug report if a schedule failed or did not finish.</summary>
    internal static void Check(string name, CoyoteOutcome outcome)
    {
        if (outcome.Bug is not null)
        {
            Assert.Fail(
                $"'{name}' fails on schedule {outcome.Schedules} (first seed "
                    + $"{outcome.Seed}).{Environment.NewLine}{outcome.Bug}{Environment.NewLine}"
                + $"To run this schedule again: ./simgraph repro \"{outcome.TraceFile}\"");
        }

        // A schedule cut off at the step limit has checked only its beginning.
        Assert.True(
            outcome.Unfinished == 0,
            $"'{name}': {outcome.Unfinished} of {outcome.Schedules} schedules did not end within the step limit");
    }

    /// <summary>Runs the scenario until a schedule fails or all schedules have run, and returns the outcome.</summary>
    /// <param name="name">Names the scenario and the file of a failing trace.</param>
    /// <param name="schedules">The number of schedules, before the factor is applied.</param>
    /// <param name="scenario">The scenario, which runs once per schedule.</param>
    /// <param name="limits">The limits, or null for the defaults.</param>
    /// <param name="input">The input that the scenario was built from, if it is external. It is saved with a failing trace.</param>
    internal static CoyoteOutcome Search(
        string name, int schedules, Func<Task> scenario, CoyoteLimits? limits = null, string? input = null)
    {
        limits ??= new CoyoteLimits();
        if (CoyoteReplay.Current is { } asked)
        {
            return asked.Run(name, trace => Replay(scenario, trace, limits));
        }

        if (SuiteExploration.Current is { } session)
        {
            // The caller of a search checks the outcome, so a session can use only the searches that are known to fail.
            return name.StartsWith("planted", StringComparison.Ordinal) ? Serve(session, name, schedules, scenario, limits, states: null)
                : CoyoteOutcome.Nothing(seed: 0);
        }

        CoyoteOutcome outcome = SearchFrom(FirstSeed, checked(CountOf(schedules) * Factor), scenario, limits);
        outcome = outcome with { TraceFile = outcome.Trace is null ? null : CoyoteReplay.Write(name, outcome.Trace, input) };
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{name}: {outcome.Schedules} schedules from seed {outcome.Seed}, {outcome.Paths} distinct for their engine, longest "
                + $"{outcome.LongestSteps} steps");
        return outcome;
    }

    /// <summary>Replays the schedule of a trace.</summary>
    internal static CoyoteOutcome Replay(Func<Task> scenario, string trace, CoyoteLimits? limits = null) =>
        Run(Strict(limits ?? new CoyoteLimits()).WithReproducibleTrace(trace), scenario);

    private static uint CountOf(int schedules) => (uint)Math.Max(1, schedules / CoyoteMode.SchedulesDivisor);

    // The session ignores the test's later assertions: their thresholds on the share of schedules hold for the fixed seed, but not for
    // every seed.
    private static CoyoteOutcome Serve(
        SuiteExploration session, string name, int schedules, Func<Task> scenario, CoyoteLimits limits, VisitedStates? states)
    {
        session.Serve(name, $"{TestContext.Current.TestClass?.TestClassName}.{TestContext.Current.TestMethod?.MethodName}", seed =>
        {
            CoyoteOutcome outcome = SearchFrom((uint)(seed >> 32), CountOf(schedules), scenario, limits, session);

            // The name has the seed, so that no later batch and no other process overwrites the file.
            string? trace = outcome.Trace is null ? null : CoyoteReplay.Write(name, outcome.Trace, ending: $".{outcome.Seed}.trace");
            string? bug = outcome.Bug ?? (outcome.Unfinished > 0 ? "Step limit reached: a possible liveness bug" : null);
            return new SuiteBatch(outcome.Schedules, TimeSpan.Zero, bug is null ? null : new SuiteFailure(bug, Trace: trace))
            {
                States = states?.TakeNew() ?? [],
            };
        });
        return CoyoteOutcome.Nothing(seed: 0);
    }

    private static CoyoteOutcome SearchFrom(
        uint seed, uint wanted, Func<Task> scenario, CoyoteLimits limits, SuiteExploration? session = null)
    {
        var outcome = CoyoteOutcome.Nothing(seed);
        while (outcome.Bug is null && outcome.Schedules < wanted)
        {
            uint made = (uint)outcome.Schedules;
            Configuration configuration = Strict(limits)
                .WithTestingIterations(Math.Min((uint)limits.SchedulesPerEngine, wanted - made))
                .WithRandomGeneratorSeed(unchecked(seed + made));
            outcome = outcome.Then(Run(configuration, scenario, session));
            if (session?.CheckTimeIsUp() == true)
            {
                break;
            }
        }

        return outcome;
    }

    private static Configuration Strict(CoyoteLimits limits) => Configuration.Create()
        .WithPartiallyControlledConcurrencyAllowed(false)
        .WithPartiallyControlledDataNondeterminismAllowed(false)
        .WithMaxSchedulingSteps(limits.UnfairSteps, limits.Steps)
        .WithLivenessTemperatureThreshold(limits.PromiseSteps)
        .WithMemoryAccessRaceCheckingEnabled(limits.SwitchesAtFields)
        .WithTraceAnalysisEnabled(false)
        .WithDeadlockTimeout(HangTimeoutMilliseconds)
        .WithTelemetryEnabled(false);

    private static CoyoteOutcome Run(Configuration configuration, Func<Task> scenario, SuiteExploration? session = null)
    {
        using var engine = TestingEngine.Create(configuration, scenario);
        using var silent = new TextWriterLogger(TextWriter.Null, VerbosityLevel.None);
        engine.SetLogger(silent);
        engine.RegisterEndIterationCallBack(schedule =>
        {
            // After engine.Stop(), Run would return before the report has the verdict of this schedule.
            if (session?.CheckTimeIsUp() == true)
            {
                configuration.WithTestingIterations(schedule + 1);
            }
        });
        engine.Run();
        TestReport report = engine.TestReport;
        bool failed = report.NumOfFoundBugs > 0;
        return new CoyoteOutcome
        {
            Seed = configuration.RandomGeneratorSeed ?? 0,
            Schedules = report.NumOfExploredFairPaths + report.NumOfExploredUnfairPaths,
            Paths = report.CoverageInfo.ExploredPaths.Count,
            LongestSteps = Math.Max(report.MaxExploredFairSteps, report.MaxExploredUnfairSteps),
            Unfinished = report.MaxFairStepsHitInFairTests + report.MaxUnfairStepsHitInUnfairTests,
            Bug = failed ? report.BugReports.First() : null,
            Trace = failed ? engine.ReproducibleTrace : null,
        };
    }

    private static uint ReadSetting(string name, uint otherwise) =>
        uint.TryParse(CoyoteTrace.Setting(name), NumberStyles.None, CultureInfo.InvariantCulture, out uint value)
            ? value
            : otherwise;
}
