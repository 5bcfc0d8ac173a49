using System.Diagnostics;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Testing;

/// <summary>Runs seeds from 1 upwards until the time is up, and explains the first failure.</summary>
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

        CampaignReport report = new Explorer(scenario, campaign).Run(CancellationToken.None);
        if (report.Violations.Count > 0)
        {
            throw Explain(report.Violations[0]);
        }

        if (report.Shortcoming is { } shortcoming)
        {
            string longer = RepeatCommand.With($"{TestVariables.TimeName}=10m", test);
            throw new SimulationFailedException(
                $"{report.Runs} runs in {Seconds(time)}: {shortcoming}.\n\nTo run it for longer:\n  {longer}", violation: null,
                seed: null);
        }
    }

    private SimulationFailedException Explain(ViolationGroup found)
    {
        FailureText text = found.CanRunAgain ? RunAgain(found) : new FailureText(found.First);
        text.Repeat = RepeatCommand.OfSeed(found.FirstSeed, test);
        return new SimulationFailedException(text.ToString(), text.Violation, found.FirstSeed);
    }

    private FailureText RunAgain(ViolationGroup found)
    {
        var request = new ScenarioRequest
        {
            Seed = found.FirstSeed,
            Profile = options.Profile,
            CaptureStacks = found.First.Class == ViolationClass.Leak,
        };
        if (scenario is not IPlannedScenario planned || Shrink(planned, found, request) is not { Smallest: var smallest })
        {
            return Listen(found.First, request, scenario.Run);
        }

        request = request with { Seed = smallest.Seed, Choices = smallest.CreateChoices() };
        FailureText text = Listen(found.First, request, again => planned.Run(again, smallest.Plan));
        text.Plan = RegressionTest.PlanOf(smallest);
        return text;
    }

    /// <summary>Repeats a run to summarize its events. If the violation does not recur, the original one is reported.</summary>
    private static FailureText Listen(Violation found, ScenarioRequest request, Func<ScenarioRequest, ScenarioOutcome> run)
    {
        var summary = new EventSummary();
        try
        {
            Violation? again = run(request with { TraceListener = summary.Add }).Result.Violation;
            return again?.Name == found.Name ? new FailureText(again) { Summary = summary.Lines() } : new FailureText(found);
        }
#pragma warning disable CA1031 // The scenario throws again, as it did in the original run.
        catch (Exception)
#pragma warning restore CA1031
        {
            return new FailureText(found) { Summary = summary.Lines() };
        }
    }

    private ShrinkReport? Shrink(IPlannedScenario planned, ViolationGroup found, ScenarioRequest request)
    {
        if (options.ShrinkTime == TimeSpan.Zero || found.First.Class == ViolationClass.Nondeterminism)
        {
            return null;
        }

        var failing = FailingCase.Of(found.FirstSeed, planned.Plan(request));
        var limits = new ShrinkOptions { Time = options.ShrinkTime, Jobs = options.Jobs };
        return new Shrinker(planned, failing, limits).Run(CancellationToken.None);
    }

    private static string Seconds(TimeSpan time) => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.###} s");
}
