using System.Diagnostics;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Exploration.Sweeps;
using SimGraph.Simulation.Reports;

namespace SimGraph.Simulation.Testing;

/// <summary>Runs seeds from 1 upwards, and their sweeps, until the time is up, and reports the first failure.</summary>
internal sealed class TimedTest(IScenario scenario, SimulationTestOptions options, string test)
{
    public void Run(TimeSpan time)
    {
        var campaign = new ExplorerOptions { Time = time, Jobs = options.Jobs, Profile = options.Profile };
        if (Debugger.IsAttached)
        {
            // A run that is paused in a debugger can take arbitrarily long.
            campaign = campaign with { Grace = TimeSpan.FromDays(1), RunTimeMax = TimeSpan.FromDays(1) };
        }

        CampaignReport report = new Explorer(scenario, campaign with { Sweeps = Sweep.PlannerFor(scenario, options.Profile) })
            .Run(CancellationToken.None);
        if (report.Violations.Count > 0)
        {
            throw Explain(report.Violations[0]);
        }

        if (report.Shortcoming is { } shortcoming)
        {
            string longer = RepeatCommand.With(test, (TestVariables.TimeName, "10m"));
            throw new SimulationFailedException(
                $"{report.Runs} runs in {Seconds(time)}: {shortcoming}.\n\nTo run it for longer:\n  {longer}", violation: null,
                seed: null);
        }
    }

    private SimulationFailedException Explain(ViolationGroup group)
    {
        var analysis = new FailureAnalysis(scenario, options.Profile, path => RepeatCommand.OfRecording(path, test))
        {
            ShrinkTime = options.ShrinkTime,
            Jobs = options.Jobs,
        };

        // Tests of different classes, and the cases of a theory, can have the same name and seed.
        string path = TestFiles.PathOf(FormattableString.Invariant($"{test} {group.FirstSeed} {(uint)group.Hash:x8}"));
        ShownFailure shown = analysis.Show(analysis.Keep(group, RepeatCommand.OfSeed(group.FirstSeed, test), path));
        string plan = shown.Smallest is not { } smallest ? string.Empty
            : $"\n\nThe plan:\n  {RegressionTest.PlanOf(smallest).Trim().Replace("\n", "\n  ", StringComparison.Ordinal)}";
        return new SimulationFailedException($"{shown.ToReport()}{plan}", shown.Run.Violation, group.FirstSeed);
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s");
}
