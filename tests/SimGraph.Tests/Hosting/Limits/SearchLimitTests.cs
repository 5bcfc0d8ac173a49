using SimGraph.Hosting;
using SimGraph.Hosting.Driver.Systems.Sweeps;
using SimGraph.Hosting.Model.Coverage;
using SimGraph.Hosting.Model.Plans;
using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Hosting.Suites;
using Xunit;

namespace SimGraph.Tests.Hosting.Limits;

/// <summary>Exceeds the limits of the searches that plan runs, with scripted results.</summary>
public sealed class SearchLimitTests
{
    private const string FirstRoute = "POST /0";

    private static readonly TestMethod Test = ScriptedSuite.Test("Bank.Pays");
    private static readonly ObservedCall Update = new("UPDATE accounts", "UPDATE accounts")
    {
        Owner = CallOwners.Request,
        Writes = true,
        Statements = [new("UPDATE accounts")],
    };

    [Fact]
    public void Partners() => LimitAssert.BeginsAboveMax(
        CheckLimits.Partners, static count => GapsOfRoute([.. Enumerable.Range(0, count + 1).Select(RequestOf)]));

    [Fact]
    public void The_body_of_a_partner() => Assert.Equal(
        [CheckLimits.PartnerBodyBytes.Gap], GapsOfRoute([RequestOf(0), RequestOf(1) with { OmitsBody = true }]));

    [Fact]
    public void A_smaller_request_of_the_same_route_replaces_a_large_partner() =>
        Assert.Empty(GapsOfRoute([RequestOf(0), RequestOf(1) with { OmitsBody = true }, RequestOf(1) with { Number = 2 }]));

    [Fact]
    public void Races_of_simultaneous_copies() =>
        LimitAssert.BeginsAboveMax(CheckLimits.ConfirmedRaces, static count => GapsOfRoute([RequestOf(0)], races: count));

    [Fact]
    public void Simultaneous_copies_that_all_fail_leave_a_gap() =>
        Assert.Equal([RequestGaps.NoSimultaneousCopies], GapsOfRoute([RequestOf(0)], statusOfCopies: 500));

    [Fact]
    public void Races_of_a_test() => LimitAssert.BeginsAboveMax(CheckLimits.ReversedRaces, static count =>
    {
        var suite = new ScriptedSuite([Test], run => WithRaces(run, ScriptedSuite.Passed, count));
        return RunGaps.In(suite.Explore(new SuiteOptions { Seeds = 1 }).Counters);
    });

    [Fact]
    public void Calls_between_services() => LimitAssert.BeginsAboveMax(
        CheckLimits.ListedCalls, static count => GapsOfSurvey(new ServiceCalls(), count, text: "GET"));

    [Fact]
    public void Traffic_between_services()
    {
        var survey = new ServiceCalls();
        var send = new TraceRecord(1, 0, default, 0, "api", null, TraceKind.Send, First: 9, 0, null) { Payload = new string('a', 1 << 20) };
        for (int bytes = 0; bytes <= CheckLimits.ListedTraffic.Max; bytes += send.Payload.Length)
        {
            survey.Observe(send);
        }

        Assert.Empty(GapsOfSurvey(survey, calls: 1, text: "a call that the run has decoded"));
        Assert.Equal([CheckLimits.ListedTraffic.Gap], GapsOfSurvey(survey, calls: 1, text: null));
    }

    [Fact]
    public void Objects_of_a_result() => LimitAssert.BeginsAboveMax(CheckLimits.GraphObjects, static count => GapsOfResult(new int[count]));

    [Fact]
    public void Depth_of_a_result() => LimitAssert.BeginsAboveMax(
        CheckLimits.GraphDepth,
        static depth => GapsOfResult(Enumerable.Range(0, depth).Aggregate((object)1, static (inner, _) => new[] { inner })));

    private static List<CoverageGap> GapsOfResult(object result)
    {
        List<CoverageGap> gaps = [];
        ObjectGraph.TextOf(result, gaps.Add);
        return gaps;
    }

    private static IReadOnlyCollection<CoverageGap> GapsOfSurvey(ServiceCalls survey, int calls, string? text)
    {
        var system = new HostedSystem([new("api", new HostedProgram("api")), new("db", new HostedProgram("db"))], Workload: "api");
        var call = new ListedCall("api", "db", Connection: 1, Step: 1) { Text = text, Content = string.Empty, Faults = [] };
        survey.ToList([.. Enumerable.Repeat(call, calls)], new HostedPlan { System = system }, []);
        return survey.Gaps;
    }

    private static ObservedRequest RequestOf(int number) => new(number, Route.OfHttp("POST", $"/{number}"))
    {
        Test = Test.Name,
        Status = 200,
        Calls = [Update],
        Message = new RequestMessage("POST", $"http://localhost/{number}", [], string.Empty),
    };

    private static TestRunResult WithRaces(TestRun run, TestRunResult result, int count)
    {
        IEnumerable<RaceWarning> races =
            from field in Enumerable.Range(0, count)
            let write = new RaceSide($"wrote `a{field}` at Bank.cs:1", "thread", [], string.Empty)
            select new RaceWarning($"Bank.a{field}", write, write);
        return result with { World = ScriptedScenario.WorldOf(run, result) with { Races = [.. races] } };
    }

    // One test sends all requests, and each trial of the first is sound.
    private static IReadOnlyList<CoverageGap> GapsOfRoute(ObservedRequest[] requests, int races = 0, int statusOfCopies = 200)
    {
        var usual = new RequestOutcome(200) { Calls = [Update] };
        var screening = new ScreenReport
        {
            References = [new(new(Reference.Once), usual), new(new(Reference.Sequence), usual) { Second = usual }],
            Trials = [new(new(new OverlapTrial()) { Call = Update.Name }, usual) { IsInjected = true }],
        };
        var suite = new ScriptedSuite([Test], run => run.Job switch
        {
            ConfirmJob { Trial: var copies } =>
                WithRaces(run, Passed(new ConfirmReport(new(copies, new(statusOfCopies)) { IsInjected = true })), races),
            ScreenJob => Passed(screening),
            _ => Passed(new ObserveReport { Requests = requests }),
        });
        SuiteReport report = suite.Explore(new SuiteOptions { InjectsFaults = true, OnlyTrials = true, Seeds = 0, Routes = [FirstRoute] });
        return report.Search!.Coverage.Single(static one => one.Route == Route.Parse(FirstRoute)).Gaps;

        static TestRunResult Passed(JobReport report) => ScriptedSuite.Passed with { Report = report };
    }
}
