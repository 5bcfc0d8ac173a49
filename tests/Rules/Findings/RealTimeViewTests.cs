using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Findings;

public sealed class RealTimeViewTests
{
    private static readonly ObservedCall Read = OfEfCore("SELECT count FROM stock"), Write = OfEfCore("UPDATE stock SET count = ?");
    private static readonly TrialResult LostUpdate = At(Overlap("200/200 stock#1:count=50>49 +orders:sum=3 +orders:sum=3"), Write);

    private static readonly JudgedRequest Sale = new("200 stock#1:count=50>49 +orders:sum=3")
    {
        Twice = "200 stock#1:count=50>48 +orders:sum=3 +orders:sum=3",
        Calls = [Read, Write],
    };

    [Fact]
    public void An_error_of_two_copies_needs_no_option()
    {
        RealTimeView view = ViewOf(Sale, LostUpdate);

        Assert.Equal((null, null, null), (view.Obstacle, view.FailOn, view.Partner));
    }

    [Fact]
    public void A_failure_that_a_worker_might_repair_names_its_rule()
    {
        RealTimeView view = ViewOf(Sale, At(Trial("200 +orders:sum=3"), Write));

        Assert.Equal((null, "lost-write"), (view.Obstacle, view.FailOn));
    }

    [Fact]
    public void A_trial_that_needs_the_simulator_is_named()
    {
        RequestTrial overlap = LostUpdate.Trial;

        AssertObstacle("\"crash\"", Sale, At(Trial("502 stock#1:count=50>49", kind: new CrashTrial()), Write));
        AssertObstacle("within a single call", Sale, LostUpdate with { Trial = overlap with { Part = CallPart.Commit } });
        AssertObstacle("background work", Sale, At(Trial("200 +orders:sum=3"), Write with { Owner = CallOwners.Background }));
    }

    [Fact]
    public void Only_a_request_to_a_TestServer_has_a_test()
    {
        AssertObstacle("directly", Sale with { IsHandler = true }, LostUpdate);
        AssertObstacle("Kestrel", Sale with { Calls = [Read with { IsOnKestrel = true }, Write] }, LostUpdate);
    }

    [Fact]
    public void The_fault_must_be_at_a_relational_call_of_EF_Core()
    {
        AssertObstacle("Dapper", Sale, At(LostUpdate, Read with { IsOfEfCore = false }));
        AssertObstacle("InMemory", Sale, At(LostUpdate, Read with { IsOfEfCore = false, Protocol = CallProtocol.InMemory }));
        AssertObstacle("HTTP", Sale, At(LostUpdate, Call("GET /prices", ServerRole.Service)));
    }

    [Fact]
    public void Other_calls_matter_only_if_they_store_data()
    {
        AssertObstacle("undo", Sale with { Calls = [Call("SET seen", ServerRole.Cache), Read, Write] }, LostUpdate);
        AssertObstacle("undo", Sale with { Calls = [Call("INSERT INTO orders"), Read, Write] }, LostUpdate);
        Assert.Null(ViewOf(Sale with { Calls = [Call("SELECT a FROM b"), Write, Call("DEL a", ServerRole.Cache)] }, LostUpdate).Obstacle);
    }

    [Fact]
    public void Harm_to_another_server_is_invisible()
    {
        var payment = new JudgedRequest("200 stock#1:paid=no>yes /charge") { Twice = "200 stock#1:paid=no>yes /charge", Calls = [Write] };

        AssertObstacle("does not compare", payment, At(Overlap("200/200 stock#1:paid=no>yes /charge /charge"), Write));
    }

    [Fact]
    public void Harm_to_the_rows_of_a_worker_is_invisible()
    {
        ObservedCall ofWorker = OfEfCore("INSERT INTO orders") with { Owner = CallOwners.Background };

        AssertObstacle("does not compare", Sale with { Calls = [Read, Write, ofWorker] }, At(Trial("200 stock#1:count=50>49"), Read));
    }

    [Fact]
    public void Hangs_leaks_and_assertions_have_no_test()
    {
        TrialResult sound = At(Trial(Sale.Once), Read);

        AssertObstacle("hangs", Sale, At(Trial("0"), Write));
        AssertObstacle("leak", Sale, sound with { Leak = "connection" });
        AssertObstacle("after the response", Sale, Late(sound, Disposed));
        Assert.Contains("assertions", ViewOf(Sale, sound, "Expected 49").Obstacle, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_a_GET_has_a_test_without_a_changed_row()
    {
        var search = new JudgedRequest("200") { Twice = "200", Calls = [Read] };
        TrialResult failed = At(Trial("500", "200"), Read);
        failed = failed with { First = failed.First with { Errors = [new([], "Load", "null") { IsUnrelated = true }] } };

        AssertObstacle("changes no row", search, failed);
        Assert.Null(ViewOf(search with { Route = "GET /search" }, failed).Obstacle);
    }

    [Fact]
    public void One_database_that_may_be_kept_decides_for_all()
    {
        JudgedRequest mixed = Sale with { Calls = [Read with { Lifetime = DatabaseLifetime.Unknown }, Write] };
        ObservedCall ofWorker = OfEfCore("DELETE FROM codes") with { Owner = CallOwners.Background, Lifetime = DatabaseLifetime.Unknown };

        Assert.Equal(DatabaseLifetime.Temporary, ViewOf(Sale, LostUpdate).Lifetime);
        Assert.Equal(DatabaseLifetime.Unknown, ViewOf(mixed, LostUpdate).Lifetime);
        Assert.Equal(DatabaseLifetime.Unknown, ViewOf(Sale with { Calls = [Read, Write, ofWorker] }, LostUpdate).Lifetime);
    }

    private static ObservedCall OfEfCore(string sql) => Call(sql) with { IsOfEfCore = true, Lifetime = DatabaseLifetime.Temporary };

    private static void AssertObstacle(string words, JudgedRequest request, TrialResult trial) =>
        Assert.Contains(words, ViewOf(request, trial).Obstacle, StringComparison.Ordinal);

    private static RealTimeView ViewOf(JudgedRequest request, TrialResult trial, string? testFailure = null)
    {
        RequestVerdict? verdict = request.Judge.Judge(trial, testFailure);
        Assert.NotNull(verdict);
        return new RealTimeView(new RequestFinding(request.Judge.Expected.Plan, trial, verdict), verdict);
    }
}
