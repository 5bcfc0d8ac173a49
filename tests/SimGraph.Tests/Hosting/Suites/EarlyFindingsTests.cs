using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Soak;
using SimGraph.Soak.TestSuites;
using SimGraph.Tests.Simulation;
using Xunit;
using static SimGraph.Tests.Hosting.Suites.ScriptedRoutes;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class EarlyFindingsTests
{
    private static readonly SuiteOptions Search = new() { InjectsFaults = true, Seeds = 0 };

    [Fact]
    public void A_finding_is_announced_before_the_next_route_with_the_command_of_the_report()
    {
        using var folder = new TemporaryFolder();
        var files = new FindingFiles(folder.Path);
        var early = new EarlyFindings(files);
        ScriptedSuite suite = new ScriptedRoutes(A).ToSuite();
        List<string> lines = [];
        (int Screenings, int Files) then = default;
        void Announce(TestFinding finding)
        {
            lines.AddRange(early.Announce(finding));
            then = (ScreeningsOf(suite).Count(), Directory.GetFiles(folder.Path).Length);
        }

        SuiteReport report = files.SaveRecordings(suite.Explore(Search with { Confirmed = Announce }), TextWriter.Null);

        Assert.Equal((1, 1), then);
        Assert.Matches($"^Found an error at Bank.cs:7 ← Api.cs:3: {A} leaves a partial write", lines[0]);
        Assert.Equal([$"  {report.Findings[0].Command}"], lines[1..]);
        Assert.Empty(early.Withdrawn(report));
        Assert.Matches($"^Explained by another finding: {A}", Assert.Single(early.Withdrawn(report with { Findings = [] })));
    }

    [Fact]
    public void Further_seeds_can_wait_until_other_assemblies_have_had_their_first_pass()
    {
        ScriptedSuite suite = new ScriptedRoutes(A).ToSuite();
        SuiteOptions options = Search with { Seeds = 3, Time = TimeSpan.FromHours(1) };
        var campaign = new SuiteCampaign(suite, options, suite);

        Assert.All(campaign.Begin(onlyFirstPass: true, CancellationToken.None), static route => Assert.True(route.Trials > 0));
        Assert.DoesNotContain(suite.Runs, static run => run.Seed > 0);

        Assert.Single(campaign.Finish(options, CancellationToken.None).Findings);
        Assert.Contains(suite.Runs, static run => run.Seed > 0);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void The_same_lines_are_announced_once_and_not_if_they_are_accepted(bool isAccepted, int count)
    {
        List<TestFinding> announced = [];
        new ScriptedRoutes(A, B).ToSuite().Explore(Search with { Confirmed = announced.Add, Accepts = _ => isAccepted });
        Assert.Equal(count, announced.Count);
    }

    [Fact]
    public void A_file_gets_the_routes_and_the_time_left_at_least_every_thirty_seconds()
    {
        using var output = new StringWriter();
        var timer = new ManualTimer();
        ScriptedSuite suite = new ScriptedRoutes().ToSuite();
        var view = new SuiteProgressView(Terminal.Of(output, output, isInteractive: false, CancellationToken.None), timer, searches: true);

        view.Watch(show => new SuiteCampaign(suite, Search, suite, progress =>
        {
            show("Bank", progress);
            timer.Fire!(null);
        }).Run(CancellationToken.None));

        Assert.InRange(timer.Period.TotalSeconds, 1, 30);
        Assert.Contains("Bank: 2 of 3 routes done, 1 begun, about 1 s left", output.ToString(), StringComparison.Ordinal);
    }

    private sealed class ManualTimer : TimeProvider
    {
        public TimerCallback? Fire { get; private set; }

        public TimeSpan Period { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            (Fire, Period) = (callback, period);
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
