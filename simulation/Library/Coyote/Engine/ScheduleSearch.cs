// Runs a scenario under Coyote's testing engine on many schedules, each a pure function of a seed. The engine is strict: anything that
// Coyote does not control (a real timer, a pool thread, a wall clock) is a failure rather than a warning, because such a schedule could not
// be replayed.
//
// SIMGRAPH_COYOTE_SEED sets the first seed and SIMGRAPH_COYOTE_FACTOR multiplies the number of schedules. `simgraph soak` supplies its own
// seeds.
//
// If a trace passes at first, its replay runs the test's schedules to fill static caches, and then tries it again.

using System.Collections.Immutable;
using System.Globalization;
using System.Reflection;
using Microsoft.Coyote;
using Microsoft.Coyote.Logging;
using Microsoft.Coyote.SystematicTesting;
using SimGraph.Coyote.Hooks;
using SimGraph.Simulation.Kernel.Leaks;
using SimGraph.Simulation.Suites;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Coyote.Engine;

/// <summary>Explores the interleavings of a scenario.</summary>
/// <param name="Program">The test assembly.</param>
/// <param name="Method">The test method with its class.</param>
/// <param name="Name">Names the scenario and the file of a failing trace.</param>
/// <param name="Scenario">Runs once per schedule, with the seed of that schedule.</param>
/// <param name="StepLimit">The steps within which a schedule must end. After a fifth of them, every strategy is fair.</param>
/// <param name="Leaks">Receives the leaks of the scenario.</param>
internal sealed record ScheduleSearch(
    Assembly Program, string Method, string Name, Func<ulong, Task> Scenario, int StepLimit, LeakSearch Leaks)
{
    private const uint DefaultSeed = 20_260_101;
    private const uint HangTimeoutMilliseconds = 60_000;

    // An engine keeps the text of every trace until it is disposed. A multiple of four preserves the rotation of its strategies.
    private const uint SchedulesPerEngine = 2000;

    private readonly ScheduleSeeds _seeds = new(Method);

    /// <summary>Repeats the function of the test in one schedule, for <see cref="LeakSearch.Watch"/>.</summary>
    internal required Func<ulong, Task> Repetition { get; init; }

    /// <summary>Runs the scenario until a schedule fails or all have run, or else serves a replay or a soak session.</summary>
    /// <param name="schedules">The number of schedules, before the factor is applied.</param>
    internal CoyoteOutcome Run(uint schedules)
    {
        if (CoyoteReplay.Current is { } asked)
        {
            return asked.Run(Name, trace => ReplayColdOrWarm(trace, schedules));
        }

        if (SuiteExploration.Current is { } session)
        {
            session.Serve(Name, Method, seed => RunBatch(session, (uint)(seed >> 32), schedules));
            return CoyoteOutcome.Nothing(seed: 0);
        }

        CoyoteOutcome outcome = Reduced(SearchPastLeaks(
            ReadSetting("SIMGRAPH_COYOTE_SEED", DefaultSeed, least: 0),
            checked(schedules * ReadSetting("SIMGRAPH_COYOTE_FACTOR", 1, least: 1))));
        return outcome with { TraceFile = outcome.Trace is null ? null : CoyoteReplay.Write(this, outcome.Trace) };
    }

    private static uint ReadSetting(string name, uint otherwise, uint least) => Environment.GetEnvironmentVariable(name) switch
    {
        null or "" => otherwise,
        var text when uint.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out uint value) && value >= least => value,
        var text => throw new ArgumentException($"{name}={text}: expected a number from {least} to {uint.MaxValue}"),
    };

    // The trace may be from a process that had run other schedules before. It then fits only after some have run here too.
    private CoyoteOutcome ReplayColdOrWarm(string trace, uint schedules)
    {
        if (Replay(trace) is { Bug: not null } cold)
        {
            return cold;
        }

        CoyoteOutcome search = Reduced(SearchPastLeaks(DefaultSeed, schedules));
        return search.Trace == trace ? search : Replay(trace);
    }

    private CoyoteOutcome Replay(string trace) => WithGrowth(() =>
    {
        _seeds.BeginReplay(trace);
        return RunEngine(Strict().WithReproducibleTrace(trace), session: null, DecidingSwitches.MarksIn(trace));
    });

    // Few tests leave any work, and only those pay for the repetition. Whether that ends well does not matter.
    private CoyoteOutcome WithGrowth(Func<CoyoteOutcome> search)
    {
        CoyoteOutcome outcome = search();
        if (outcome.Bug?.Contains(LeakSearch.Unmeasured, StringComparison.Ordinal) is not true)
        {
            return outcome;
        }

        ScheduleSearch repeated = this with { Scenario = Repetition, StepLimit = GrowthWatch.Cycles * StepLimit };
        _seeds.BeginSearch(DefaultSeed);

        // Each schedule is like a new process. One that fails or is cut off ends the repetition.
        for (uint process = 0; process == 0 || (process < GrowthWatch.ProcessesMax && Leaks.Watch.NeedsNewProcess); process++)
        {
            repeated.RunEngine(repeated.Strict().WithRandomStrategy().WithRandomGeneratorSeed(DefaultSeed + process), session: null);
        }

        Leaks.EndMeasuring();
        return search();
    }

    private CoyoteOutcome Reduced(CoyoteOutcome outcome)
    {
        return outcome.Trace is { Length: > 0 } trace ? new DecidingSwitches(outcome, () => Replay(trace), RunOnce).Reduce() : outcome;

        CoyoteOutcome RunOnce()
        {
            _seeds.BeginReplay(outcome.Trace);
            return RunEngine(Strict().WithRandomStrategy().WithRandomGeneratorSeed(outcome.Seed), session: null);
        }
    }

    private SuiteBatch RunBatch(SuiteExploration session, uint seed, uint schedules)
    {
        CoyoteOutcome outcome = SearchFrom(seed, schedules, session);
        ImmutableList<ScheduleContent> explored = VisitedStates.OfTest.TakeSchedules();
        outcome = Reduced(outcome);
        VisitedStates.OfTest.TakeSchedules();

        // The name has the seed, so that no later batch and no other process overwrites the file.
        string? trace = outcome.Trace is null ? null : CoyoteReplay.Write(this, outcome.Trace, ending: $".{outcome.Seed}.trace");
        string? bug = outcome.Bug ?? (outcome.Unfinished > 0 ? "Step limit reached: a possible liveness bug" : null);
        return new SuiteBatch(outcome.Schedules, TimeSpan.Zero, bug is null ? null : new SuiteFailure(bug, Trace: trace))
        {
            Schedules = explored,
        };
    }

    private CoyoteOutcome SearchPastLeaks(uint seed, uint wanted) =>
        Leaks.Run(wanted, made => SearchFrom(unchecked(seed + made), wanted - made));

    private CoyoteOutcome SearchFrom(uint seed, uint wanted, SuiteExploration? session = null)
    {
        var outcome = CoyoteOutcome.Nothing(seed);
        while (outcome.Bug is null && outcome.Schedules < wanted)
        {
            uint made = (uint)outcome.Schedules;
            Configuration configuration = Strict()
                .WithTestingIterations(Math.Min(SchedulesPerEngine, wanted - made))
                .WithRandomGeneratorSeed(unchecked(seed + made));
            outcome = outcome.Then(WithGrowth(() =>
            {
                _seeds.BeginSearch(unchecked(seed + made));
                return RunEngine(configuration, session);
            }));
            if (session?.CheckTimeIsUp() == true)
            {
                break;
            }
        }

        return outcome;
    }

    private Configuration Strict() => Configuration.Create()
        .WithPartiallyControlledConcurrencyAllowed(false)
        .WithPartiallyControlledDataNondeterminismAllowed(false)
        .WithMaxSchedulingSteps((uint)StepLimit / 5, 2 * (uint)StepLimit)
        .WithLivenessTemperatureThreshold((uint)StepLimit)
        .WithMemoryAccessRaceCheckingEnabled(true)
        .WithTraceAnalysisEnabled(false)
        .WithDeadlockTimeout(HangTimeoutMilliseconds)
        .WithTelemetryEnabled(false);

    private CoyoteOutcome RunEngine(Configuration configuration, SuiteExploration? session, SwitchMark[]? marks = null)
    {
        using var engine = TestingEngine.Create(configuration, () => Scenario(_seeds.Next()));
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
        bool failed = report.NumOfFoundBugs > 0 && Schedule.Latest?.Excuses(report.BugReports.First()) is not true;
        marks ??= SwitchSteering.Current is { } steering ? DecidingSwitches.MarksOf(steering) : [];
        string? bug = failed ? BugReport.Of(LocalSecrets.Hide(report.BugReports.First()), StepLimit, marks) : null;
        return new CoyoteOutcome
        {
            Seed = configuration.RandomGeneratorSeed ?? 0,
            Schedules = report.NumOfExploredFairPaths + report.NumOfExploredUnfairPaths,
            Paths = report.CoverageInfo.ExploredPaths.Count,
            LongestSteps = Math.Max(report.MaxExploredFairSteps, report.MaxExploredUnfairSteps),
            Unfinished = report.MaxFairStepsHitInFairTests + report.MaxUnfairStepsHitInUnfairTests,
            Bug = bug,
            IsRepeatable = bug?.StartsWith(BugReport.Hang, StringComparison.Ordinal) != true && Schedule.Latest?.IsRepeatable != false,
            Trace = failed ? _seeds.AddTo(DecidingSwitches.AddTo(engine.ReproducibleTrace, marks)) : null,
        };
    }
}
