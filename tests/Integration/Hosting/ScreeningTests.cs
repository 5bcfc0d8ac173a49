using SimGraph.Hosting.Requests.Judging;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Hosting.Testing.Driver.Campaigns;
using SimGraph.Hosting.Testing.Model;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Screens the requests of WalletTests in tests/Programs/DatabaseTests.</summary>
[Collection(typeof(WarmAssemblies.OfDatabases))]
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

        RequestReport fee = Screen(0);
        Assert.Equal([("Overlap", 0, "lost-update"), ("Cancellation", null, "no-recovery")], Judge(fee));
        Assert.NotEmpty(fee.Remaining);

        // The smallest budget allows one trial, and leaves the others to the next run.
        RequestReport part = assembly.Run(run with { Requests = Plan with { Target = 0, StepBudget = 1 } }, cancellation).Requests!;
        Assert.Equal(fee.Trials[0].Trial, Assert.Single(part.Trials).Trial);
        Assert.Equal(fee.Trials[1].Trial, part.Remaining[0]);

        // A host with a further timer or an earlier request gets a survey of its own.
        Assert.Null(SurveyAfter(fee.Survey!));
        Assert.NotNull(SurveyAfter(fee.Survey! with { Waits = [] }));
        RequestReport deposit = Screen(1, fee.Survey);
        Assert.NotNull(deposit.Survey);
        Assert.All(deposit.References, static reference => Assert.Equal("accounts", Assert.Single(reference.First.Rows).Table));
        Assert.DoesNotContain(deposit.Trials, static result => result.Trial.Partner is not null);
        Assert.Equal([("RequestLost", null, "host-stops")], Judge(deposit));

        RequestReport uncommitted = Screen(2);
        Assert.Empty(uncommitted.Trials);
        Assert.Contains("transaction of the test", uncommitted.Obstacle?.Reason, StringComparison.Ordinal);

        HostSurvey? SurveyAfter(HostSurvey known) =>
            assembly.Run(run with { Requests = new() { Target = 0, Survey = known, OmitsTrials = true } }, cancellation).Requests!.Survey;

        RequestReport Screen(int target, HostSurvey? survey = null) =>
            assembly.Run(run with { Requests = Plan with { Target = target, Survey = survey } }, cancellation).Requests!;
    }

    private static IEnumerable<(string Kind, int? Partner, string Rule)> Judge(RequestReport report) =>
        from result in report.Trials
        let verdict = new RequestJudge(Plan with { References = report.References }).Judge(result)
        where verdict is not null
        select (result.Trial.Kind.Name, result.Trial.Partner, verdict.Rule.Name);
}
