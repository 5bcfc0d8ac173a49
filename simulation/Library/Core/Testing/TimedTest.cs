using System.Diagnostics;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Processes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Strategies;

namespace SimGraph.Simulation.Testing;

/// <summary>Runs the campaign of a test within its budget, and reports its findings: the worst in full, and the others briefly.</summary>
/// <remarks>An interrupt ends the search, and a finding is then shown as it is.</remarks>
internal sealed class TimedTest(IScenario scenario, SimulationTestOptions options, TestName test, CancellationToken interrupt = default)
{
    /// <summary>The default budget, in <see cref="RunDigest.Work"/>. With real servers, it takes minutes.</summary>
    private const long WorkOfSeeds = 2_000_000;

    private const long WorkOfSchedules = 50 * WorkOfSeeds;

    /// <summary>Runs seeds from 1 upwards, and their sweeps. Returns a sentence about what has passed.</summary>
    /// <param name="time">Null to run the number of seeds in the options, or else the default amount of work.</param>
    public string Run(TimeSpan? time)
    {
        ExplorerOptions limits = LimitsOf(time) with
        {
            Seeds = time is null ? options.Seeds : null,
            Work = time is null && options.Seeds is null ? WorkOfSeeds : null,
            WorkAfterViolation = WorkOfSeeds / 4,
            Sweeps = Sweep.PlannerFor(scenario, options.Profile),
        };
        var identity = ScenarioIdentity.Of(scenario);
        CampaignReport report = new Explorer(scenario, limits).Run(interrupt);
        report = report with { Violations = [.. report.Violations.OrderBy(static group => RunFindings.RankOf(group.First)).Take(1)] };
        report = options.RepeatsInNewProcess ? TestProcess.Compare(report, scenario, identity, interrupt)
            : report with { NotCompared = $"{nameof(options.RepeatsInNewProcess)} is false" };
        Judge(report, time ?? report.WallTime);
        string caveat = HistoryCounters.CaveatOf(report.Counters) is { } open ? $", but {open}" : string.Empty;
        string passed = (scenario as IDescribedTest)?.DescribePass(report)
            ?? (report.Runs == 1 ? $"1 seed passed{caveat}." : $"{report.Runs} seeds passed{caveat}.");
        passed += RunFindings.Describe(report.Counters);
        string[] missed = [.. report.ProbesMissed];
        passed += missed is [] ? string.Empty : $" Never reached: {string.Join(", ", missed)}.";
        return (report.ProcessGap is { } gap ? $"{passed} Not checked: {gap}" : passed) + PassNotes.Of(report, test);
    }

    /// <summary>Runs every schedule of a seed up to a bound on preemptions.</summary>
    public ScheduleCoverage RunSchedules(int preemptions, ulong seed, TimeSpan? time)
    {
        var source = new StrategySource(StrategyCatalog.CreateAll(StrategyCatalog.DepthFirst, new StrategyOptions(), preemptions), seed);
        var explorer = new Explorer(scenario, LimitsOf(time) with { Jobs = 1, Work = time is null ? WorkOfSchedules : null }, source);
        CampaignReport report = source.WithCoverage(explorer.Run(interrupt));
        Judge(report, time ?? report.WallTime);
        return report.Schedules! with { ProbesMissed = report.RequiredProbesMissed };
    }

    private ExplorerOptions LimitsOf(TimeSpan? time)
    {
        var limits = new ExplorerOptions { Time = time, Jobs = options.Jobs, Profile = options.Profile };

        // A run that is paused in a debugger can take arbitrarily long.
        return Debugger.IsAttached ? limits with { RunTimeMax = TimeSpan.FromDays(1) } : limits;
    }

    private void Judge(CampaignReport report, TimeSpan time)
    {
        if (report.Violations is [var found, { First.Class: ViolationClass.Nondeterminism } differing])
        {
            string message = $"{Explain(differing).Message}\n\nIn this process, a run has also failed:\n\n{Explain(found).Message}";
            throw new SimulationFailedException(message, differing.First, differing.FirstSeed);
        }

        if (report.Violations.Count > 0)
        {
            ViolationGroup worst = report.Violations[0];
            string others = FindingList.Of(
                report.Findings, worst.First, name => scenario is IDescribedTest ? $"Accept = [{name}]" : $"world.Accept({name});");
            throw Explain(worst, report.ProcessGap, others);
        }

        // A search that Ctrl-C has cut short is no pass.
        interrupt.ThrowIfCancellationRequested();
        if (report.Shortcoming is { } shortcoming)
        {
            throw new SimulationFailedException(Inconclusive(report, shortcoming, time), violation: null, seed: null);
        }
    }

    private string Inconclusive(CampaignReport report, string shortcoming, TimeSpan time)
    {
        if ((scenario as IDescribedTest)?.DescribeShortcoming(report) is { } described)
        {
            return described;
        }

        string longer = $"\n\nTo run it for longer:\n  {RepeatCommand.With(test, (TestVariables.TimeName, "10m"))}";
        if (report is not { Schedules: { } coverage, RequiredPreemptions: { } bound })
        {
            return $"{report.Runs} runs in {Seconds(time)}: {shortcoming}.{longer}";
        }

        bool needsTime = coverage.Obstacle is null && !coverage.Covers(bound);
        return $"{report.Runs} runs in {Seconds(report.WallTime)}: {shortcoming}.\n\n{coverage}{(needsTime ? longer : string.Empty)}";
    }

    private SimulationFailedException Explain(ViolationGroup group, string? gap = null, string others = "")
    {
        var analysis = new FailureAnalysis(scenario, options.Profile, path => RepeatCommand.OfRecording(path, test))
        {
            ShrinkTime = options.ShrinkTime,
            Jobs = options.Jobs,
            StopShrinking = interrupt,
            Abort = interrupt,
        };

        // Tests of different classes, and the cases of a theory, can have the same name and seed.
        string path = TestFiles.PathOf(FormattableString.Invariant($"{test} {group.FirstSeed} {(uint)group.Hash:x8}"));

        // A single seed is not compared with another process.
        RunCommands commands = group.First.Name == ProcessComparison.ViolationName ? new(RepeatCommand.With(test))
            : RepeatCommand.OfSeed(group.FirstSeed, test);
        ViolationGroup found = analysis.Keep(group, commands, path);
        FailureReport shown = analysis.Show(found);
        string? steps = scenario is IDescribedTest described
            ? described.DescribePlan((shown.Smallest ?? analysis.CaseOf(found)).Plan)
            : shown.Smallest is { Plan: not RandomFaultPlan { Faults: [], Triggers: [], Next: null } } smallest
                ? RegressionTest.PlanOf(smallest).Trim() : null;
        string plan = steps is null ? string.Empty : $"\n\nThe plan:\n  {steps.Replace("\n", "\n  ", StringComparison.Ordinal)}";
        shown = gap is null ? shown : shown.With("not checked", gap);
        return new SimulationFailedException($"{shown}{plan}{others}", shown.Run.Violation, group.FirstSeed);
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s");
}
