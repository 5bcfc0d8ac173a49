using System.Diagnostics;
using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Exploration.Causes;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;
using SimGraph.Simulation.Trace.Picture;

namespace SimGraph.Simulation.Testing;

/// <summary>Repeats one run on the thread of the test, for a debugger to step through, and writes its events to files.</summary>
internal sealed class SeedTest(IScenario scenario, SimulationTestOptions options, string test)
{
    private const string Folder = "simgraph-events";

    /// <summary>The time limit for the cause search; null to skip the search.</summary>
    public TimeSpan? CauseTime { get; init; }

    public void Run(ulong seed, long? breakAtStep)
    {
        if (breakAtStep is not null && !Debugger.IsAttached)
        {
            throw new InvalidOperationException(
                $"{TestVariables.BreakName} is set, but no debugger is attached: start the test in a debugger, with the same variables");
        }

        var request = new ScenarioRequest
        {
            Seed = seed,
            Profile = options.Profile,
            CaptureStacks = true,
            BreakAtStep = breakAtStep ?? long.MaxValue,
        };
        var events = new List<TraceRecord>();
        Violation? violation = Listen(request, events) ?? Compare(request);
        string files = Save(events, violation, seed);
        if (violation is not null)
        {
            var summary = new EventSummary();
            events.ForEach(summary.Add);
            var text = new FailureText(violation)
            {
                Summary = summary.Lines(),
                Files = files,
                Cause = CauseTime is { } time ? Explain(request, time) : [],
                Repeat = RepeatCommand.OfSeed(seed, test),
            };
            throw new SimulationFailedException(text.ToString(), violation, seed);
        }

        // A passing test has no other way to report the file paths.
        Console.WriteLine($"{test}: no violation with seed {seed}.\n{files}");
    }

    private Violation? Listen(ScenarioRequest request, List<TraceRecord> events)
    {
        try
        {
            return scenario.Run(request with { TraceListener = events.Add }).Result.Violation;
        }
#pragma warning disable CA1031 // An exception that the scenario throws outside its world is also a violation.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            return SeedRunner.Thrown(exception);
        }
    }

    private IReadOnlyList<string> Explain(ScenarioRequest request, TimeSpan time)
    {
        if (scenario is not IPlannedScenario planned)
        {
            return [$"{TestVariables.CauseName} needs a scenario with a plan, so that it can remove parts of the plan."];
        }

        var failing = FailingCase.Of(request.Seed, planned.Plan(request));
        var limits = new CauseOptions { Time = time, Jobs = options.Jobs };
        CauseReport? report = new CauseSearch(planned, failing, limits).Run(CancellationToken.None);
        return report is null ? ["The run does not fail every time, so its plan is not the cause."] : CauseText.Of(report);
    }

    /// <summary>Runs the seed twice without tracing, because a nondeterministic run may fail only then.</summary>
    private Violation? Compare(ScenarioRequest request)
    {
        var twice = new ExplorerOptions { Profile = options.Profile, RunTwicePercent = 100 };
        return new SeedRunner(scenario, twice).Run(request.Seed, request.Abort).Violation;
    }

    /// <returns>The paths of the event log and the picture.</returns>
    private string Save(List<TraceRecord> events, Violation? violation, ulong seed)
    {
        string run = string.Create(CultureInfo.InvariantCulture, $"{test}, seed {seed}");
        string name = string.Concat(run.Select(static letter => char.IsLetterOrDigit(letter) ? letter : '_'));
        string path = Path.Join(Directory.CreateDirectory(Path.Join(AppContext.BaseDirectory, Folder)).FullName, name);
        File.WriteAllLines($"{path}.log", events.Select(EventLine.Format).Prepend(EventLine.Head));
        string verdict = violation is null ? "no violation" : $"{violation.Name}: {violation.Message}";
        File.WriteAllText($"{path}.html", RunPicture.Draw(events, run, verdict));
        return $"All events of the run: {path}.log\nThe run as a picture:  {path}.html";
    }
}
