using SimGraph.Hosting.Requests.Outcomes;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Driver.Failures;
using SimGraph.Hosting.Testing.Model;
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
        where run.Requests is { Target: not null, Trial: null }
        select $"{run.Requests!.Route}";

    public ScriptedSuite ToSuite() => new([ScriptedSuite.Test("Bank.Pays")], run => run.Requests switch
    {
        null => ScriptedSuite.Passed,
        { Target: null } => ScriptedSuite.Passed with { Requests = Listing(Usual(run)) },
        { Trial: null } plan => ScriptedSuite.Passed with { Requests = Screening(plan, Usual(run)) },
        _ => RequestResults.Judge(run, ScriptedSuite.Passed with { Requests = Usual(run) }),
    });

    private static RequestReport Screening(RequestPlan plan, RequestReport usual)
    {
        TrialResult Sound(RequestTrial trial) => new(trial, usual.References[0].First) { IsInjected = true };

        TrialResult[] all = [.. usual.Trials, Sound(OfWorker), Sound(RequestTrial.IdleRestart)];
        ILookup<bool, TrialResult> isLeft = all.ExceptBy(plan.Skipped, static one => one.Trial)
            .ToLookup(one => plan.OmitsTrials || (plan.DefersHosts && one.Trial.StartsHost));
        return usual with { Trials = [.. isLeft[false]], Remaining = [.. isLeft[true].Select(static one => one.Trial)] };
    }

    private RequestReport Listing(RequestReport usual) => new()
    {
        Requests =
        [
            .. from route in new[] { A, B, C }
               let transfer = usual.Requests[1] with { Route = Route.Parse(route) }
               select route == Edited ? transfer with { Calls = [.. transfer.Calls.Skip(1)] } : transfer,
        ],
    };

    private RequestReport Usual(TestRun run)
    {
        RequestOutcome outcome = Faulty.Contains($"{run.Requests!.Route}") ? RequestSearchTests.Half : Nothing;
        SourceFrame[] stack = [new("Bank.Move", "Bank.cs", 7), new("Api.Post", "Api.cs", 3)];
        outcome = outcome with { Calls = [.. outcome.Calls.Select(call => call with { Stack = stack })] };
        RequestPlan transfer = run.Requests with { Route = Route.Parse("POST /transfers") };
        return Suite(outcome, outcome).Run(run with { Requests = transfer }, default).Requests!;
    }
}
