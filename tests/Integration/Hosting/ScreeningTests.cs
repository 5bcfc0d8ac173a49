using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Model;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Screens the requests of WalletTests in tests/Programs/DatabaseTests.</summary>
[Collection(typeof(WarmAssemblies.OfDatabases))]
[Nightly("suites")]
public sealed class ScreeningTests(WarmAssemblies assemblies)
{
    private static readonly RequestPlan Plan = new() { Partners = [new("POST", "http://localhost/bonuses", [], string.Empty)] };

    [Fact]
    public void Trials_overlap_a_partner_cancel_and_wait_for_background_work()
    {
        InstalledPrograms.RequireServer("postgres");
        CancellationToken cancellation = TestContext.Current.CancellationToken;
        TestAssembly assembly = assemblies.OpenDatabaseTests("compose.yaml");
        var run = new TestRun([new("SimGraph.DatabaseTests.WalletTests", "Sends")], TestRun.QuietSeed);

        ScreenReport fee = Screen(0);
        Assert.Equal([("Overlap", 0, "lost-update"), ("Cancellation", null, "no-recovery")], Judge(fee));
        Assert.NotEmpty(fee.Remaining);

        // The smallest budget allows one trial, and leaves the others to the next run.
        ScreenReport part = Run(new ScreenJob(Plan) { StepBudget = 1 });
        Assert.Equal(fee.Trials[0].Trial, Assert.Single(part.Trials).Trial);
        Assert.Equal(fee.Trials[1].Trial, part.EndedAt);

        // A host with a further timer or an earlier request gets a survey of its own.
        Assert.Null(SurveyAfter(fee.Idle.Survey!));
        Assert.NotNull(SurveyAfter(fee.Idle.Survey! with { Waits = [] }));
        ScreenReport deposit = Screen(1, fee.Idle.Survey);
        Assert.NotNull(deposit.Idle.Survey);
        Assert.All(deposit.References, static reference => Assert.Equal("accounts", Assert.Single(reference.First.Rows).Table));
        Assert.DoesNotContain(deposit.Trials, static result => result.Trial.Partner is not null);
        Assert.Equal([("RequestLost", null, "host-stops")], Judge(deposit));

        // A batch holds the first request for longer than the timeout of its client, and still reaches the second.
        var batch = new BatchJob([.. Enumerable.Range(0, 2).Select(target => (run.Tests[0].Name, FirstPassOf(target)))]);
        var batched = (BatchReport)assembly.Run(run with { Job = batch }, cancellation).Report!;
        Assert.All(batched.Items, static item => Assert.True(item is { Trials: [_, ..], EndedAt: null }));

        ScreenReport uncommitted = Screen(2);
        Assert.Empty(uncommitted.Trials);
        Assert.Contains("transaction of the test", uncommitted.Obstacle?.Reason, StringComparison.Ordinal);

        HostSurvey? SurveyAfter(HostSurvey known) => Run(new ScreenJob(new()) { Survey = known, Pass = Pass.None }).Idle.Survey;

        ScreenReport Screen(int target, HostSurvey? survey = null) => Run(new ScreenJob(Plan with { Target = target }) { Survey = survey });

        ScreenReport Run(ScreenJob job) => (ScreenReport)assembly.Run(run with { Job = job }, cancellation).Report!;
    }

    private static ScreenJob FirstPassOf(int target) => new(new RequestPlan { Target = target }) { Pass = Pass.First };

    private static IEnumerable<(string Kind, int? Partner, string Rule)> Judge(ScreenReport report) =>
        from result in report.Trials
        let verdict = new RequestJudge(Plan with { References = report.References }).Judge(result)
        where verdict is not null
        select (result.Trial.Kind.Name, result.Trial.Partner, verdict.Rule.Name);
}
