using SimGraph.Hosting.Suites.Driver.Failures;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Search.Screenings;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Trace;
using static SimGraph.Tests.Hosting.Suites.RequestSearchTests;

namespace SimGraph.Tests.Hosting.Suites;

/// <summary>One test sends a transfer to each of three routes. Each has a trial of the same worker, and one with a new host.</summary>
internal sealed record ScriptedRoutes(params string[] Faulty)
{
    public const string A = "POST /accounts";
    public const string B = "POST /bills";
    public const string C = "POST /cards";

    private static readonly RequestTrial OfWorker = new(MachineFaultKind.RequestLost) { Call = "poll", IsBackground = true };

    /// <summary>The route that has other statements.</summary>
    public string? Edited { get; init; }

    public static IEnumerable<string> ScreeningsOf(ScriptedSuite suite) =>
        from run in suite.Runs
        where run.Job is ScreenJob
        select $"{run.Target!.Route}";

    public ScriptedSuite ToSuite() => new([ScriptedSuite.Test("Bank.Pays")], run => run.Job switch
    {
        null => ScriptedSuite.Passed,
        ObserveJob => ScriptedSuite.Passed with { Report = Listing((ObserveReport)Usual(run)) },
        ScreenJob job => ScriptedSuite.Passed with { Report = Screening(job, (ScreenReport)Usual(run)) },
        _ => RequestResults.Judge(run, ScriptedSuite.Passed with { Report = Usual(run) }),
    });

    private static ScreenReport Screening(ScreenJob job, ScreenReport usual)
    {
        TrialResult Sound(RequestTrial trial) => new(trial, usual.References[0].First) { IsInjected = true };
        PlannedTrial Planned(TrialResult one) =>
            one.Trial.IsBackground ? PlannedTrial.Of(one.Trial, one.First) : new(one.Trial, Pass.First);
        TrialResult[] all = [.. usual.Trials, Sound(OfWorker), Sound(RequestTrial.IdleRestart)];
        ILookup<bool, TrialResult> isLeft = all.ExceptBy(job.Skipped, static one => one.Trial)
            .ToLookup(one => Planned(one).Pass > job.Pass);
        return usual with { Trials = [.. isLeft[false]], Remaining = [.. isLeft[true].Select(Planned)] };
    }

    private ObserveReport Listing(ObserveReport usual) => new()
    {
        Requests =
        [
            .. from route in new[] { A, B, C }
               let transfer = usual.Requests[1] with { Route = Route.Parse(route) }
               select route == Edited ? transfer with { Calls = [.. transfer.Calls.Skip(1)] } : transfer,
        ],
    };

    private JobReport Usual(TestRun run)
    {
        RequestOutcome outcome = Faulty.Contains($"{run.Target?.Route}") ? RequestSearchTests.Half : Nothing;
        SourceFrame[] stack = [new("Bank.Move", "Bank.cs", 7), new("Api.Post", "Api.cs", 3)];
        outcome = outcome with { Calls = [.. outcome.Calls.Select(call => call with { Stack = stack })] };
        var transfer = Route.Parse("POST /transfers");
        run = run.Job is RequestJob job ? run with { Job = job with { Plan = job.Plan with { Route = transfer } } } : run;
        return Suite(outcome, outcome).Run(run, default).Report!;
    }
}
