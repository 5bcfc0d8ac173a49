using SimGraph.Hosting.Driver.Scenarios;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability;
using Xunit;

namespace SimGraph.Tests.Linearizability;

/// <summary>What the history of hosted programs means for a run and for a campaign.</summary>
public sealed class RunHistoryTests
{
    private const string Passing = "0 invoke write 1|0 ok write|0 invoke read|0 ok read 1";

    [Theory]
    [InlineData(Passing, 1000, 0, null)]
    [InlineData("", 1000, 7, "history.empty")]
    [InlineData("0 ok read", 1000, 7, "history.malformed")]
    [InlineData("0 invoke read|0 ok read 1", 1000, 2, "history.not-linearizable")]
    [InlineData("0 invoke write 1|0 ok write|0 invoke read|0 info read", 1000, 7, "no history has a successful read: this proves nothing")]
    [InlineData(Passing, 1, 7, "no history was decided within the limits: this proves nothing")]
    public void A_campaign_passes_only_if_its_histories_prove_something(string events, int steps, int exitCode, string? reason)
    {
        var scenario = new PrintingScenario(events.Split('|', StringSplitOptions.RemoveEmptyEntries), steps);
        CampaignReport report = new Explorer(scenario, new ExplorerOptions { Seeds = 2, Jobs = 1 })
            .Run(TestContext.Current.CancellationToken);
        Assert.Equal((exitCode, reason), (report.ExitCode, report.Violations is [var found] ? found.First.Name : report.Shortcoming));
    }

    [Fact]
    public void A_program_that_starts_again_has_new_processes_and_its_open_operations_stay_unknown()
    {
        string[] events = JsonHistoryTests.Events("0 invoke write 1", "0 invoke read", "0 ok read 1");
        var history = new RunHistory("register", Assert.Fail);
        history.Add(Sent(boot: 1, events[0]));
        history.Add(Sent(boot: 2, events[1]));
        history.Add(Sent(boot: null, events[2]));
        RunResult result = history.Judge(EmptyRun(seed: 1));
        Assert.Null(result.Violation);
        Assert.Equal((2, 1), (result.Counters["history.operations"], result.Counters["history.observations"]));
    }

    [Theory]
    [InlineData("\e[0m", "history.not-linearizable")]
    [InlineData("\uFEFF", "history.not-linearizable")]
    [InlineData("progress...", "history.malformed")]
    public void An_event_after_other_text_is_never_dropped(string before, string violation)
    {
        string[] events = JsonHistoryTests.Events("0 invoke read", "0 ok read 1");
        var history = new RunHistory("register", static _ => { });
        history.Add(Sent(boot: 1, events[0]));
        history.Add(Sent(boot: 1, before + events[1]));
        Assert.Equal(violation, history.Judge(EmptyRun(seed: 1)).Violation?.Name);
    }

    private static string Sent(int? boot, string text) =>
        $"{ChannelMarks.MayBeEvent}{boot}{ChannelMarks.MayBeEvent}   1.0000 me | {text}";

    private static RunResult EmptyRun(ulong seed) => new World(new WorldOptions { Seed = seed }).Run(static (_, _) => Task.CompletedTask);

    private sealed class PrintingScenario(string[] events, int steps) : IScenario
    {
        public string Name => "printing";

        public string Description => "has a fixed history";

        public IReadOnlyList<string> RequiredProbes => [];

        public ScenarioOutcome Run(ScenarioRequest request)
        {
            var history = new RunHistory("register", static _ => { }) { Limits = new JudgeLimits { StepsMax = steps } };
            Array.ForEach(JsonHistoryTests.Events(events), line => history.Add(Sent(boot: 1, line)));
            return new ScenarioOutcome(history.Judge(EmptyRun(request.Seed)), []);
        }
    }
}
