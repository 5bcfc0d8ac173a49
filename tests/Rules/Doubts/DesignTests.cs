using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Doubts;

/// <summary>The forms that logs, toggles, checks and pending rows take in applications, each beside a bug that looks similar.</summary>
public sealed class DesignTests
{
    private const string Renamed = "docs#7:title=a>b", On = "docs#7:liked=f>t";

    [Theory]
    [InlineData("duplicate-row? log-table", Renamed, "+t:user=42,kind=2,event=renamed")]
    [InlineData("duplicate-row", Renamed, "+t:sum=9.90,event=fee")]
    [InlineData("duplicate-row", Renamed, "+t:sum=-30,event=fee")]
    [InlineData("duplicate-row", "accounts#7:balance=100>70", "+t:sum=30,event=fee")]
    [InlineData("duplicate-row", "+orders:total=30", "+t:sum=30,event=fee")]
    [InlineData("duplicate-row", "/charges:{'cents':30}", "+t:sum=30,event=fee")]
    public void A_log_has_numbers_but_no_amounts(string verdict, string purpose, string row) =>
        Assert.Equal(verdict, new JudgedRequest($"200 {purpose} {row}").VerdictOf(Trial($"200 {purpose} {row} {row}")));

    [Fact]
    public void A_table_with_a_number_that_may_be_an_amount_is_not_offered_for_the_baseline()
    {
        const string Row = "+t:n=42,event=renamed";

        Assert.True(new JudgedRequest($"200 {Renamed} {Row}").Judge.Judge(Trial($"200 {Renamed} {Row} {Row}"))
            is { IsError: false, AcceptableTable: null });
    }

    [Theory]
    [InlineData("duplicate-row? log-table", "INSERT INTO t")]
    [InlineData("duplicate-row", "UPDATE t SET state = ?")]
    [InlineData("duplicate-row", "DELETE FROM t WHERE name = ?")]
    public void A_table_whose_rows_the_request_changes_is_no_log(string verdict, string statement) => Assert.Equal(
        verdict, new JudgedRequest($"200 {Renamed} +t") { Calls = [Call(statement)] }.VerdictOf(Trial($"200 {Renamed} +t +t")));

    [Theory]
    [InlineData("duplicate-row? log-table", false, true)]
    [InlineData("duplicate-row", false, false)]
    [InlineData("duplicate-row", true, true)]
    public void A_log_may_be_read_only_after_the_handler_has_ended(string verdict, bool isReadByHandler, bool isReadLast)
    {
        var handler = new SourceFrame("Docs.Rename", "Docs.cs", 7);
        ObservedCall update = Call("UPDATE docs") with { Handler = handler };
        SourceFrame reader = isReadByHandler ? new("Docs.Helper", "Docs.cs", 9) : new("Log.Invoke", "Log.cs", 7);
        ObservedCall read = Call("SELECT * FROM t") with { Handler = reader, Stack = [reader] };
        var request = new JudgedRequest($"200 {Renamed} +t") { Calls = isReadLast ? [update, read] : [read, update] };

        Assert.Equal(verdict, request.VerdictOf(Trial($"200 {Renamed} +t +t")));
    }

    [Theory]
    [InlineData("POST /t", true)]
    [InlineData("POST /docs", false)]
    public void Of_two_new_rows_with_the_returned_key_the_one_that_the_route_names_is_no_log(string route, bool isError)
    {
        const string Once = "200 ~{'id':1} +docs#1:sum=9.90 +t#1";

        Assert.Equal(isError, new JudgedRequest(Once) { Route = route }.Judge.Judge(Trial($"{Once} +t#2"))!.IsError);
    }

    [Theory]
    [InlineData("toggle", "+likes:active=1", "+likes:active=0", "+likes:active=1")]
    [InlineData("toggle write-counter", $"{On},v=3>4", "docs#7:v=3>5", $"{On},v=3>4")]
    [InlineData("toggle log-table", $"{On} +t:event=on", "+t:event=on +t:event=off", $"{On} +t:event=on +t:event=on")]
    [InlineData("toggle", "-likes#1 docs#7:n=5>4", "-likes#1 +likes", "-likes#1 docs#7:n=5>4")]
    [InlineData("", "-likes#1 docs#7:n=5>4", "-likes#1 +likes", "-likes#1 docs#7:n=5>3")]
    [InlineData("", "+cart:items=1", "+cart:items=2", "+cart:items=1")]
    [InlineData("", "docs#7:v=3>4,by=a>b", "docs#7:v=3>5,by=a>b", "docs#7:v=3>4,by=a>b")]
    public void A_toggle_is_switched_once_in_all_of_its_parts(string doubts, string once, string twice, string overlap)
    {
        RequestVerdict? verdict = new JudgedRequest($"200 {once}") { Twice = $"200 {twice}" }.Judge.Judge(Overlap($"200/200 {overlap}"));

        Assert.Equal(doubts, string.Join(' ', verdict!.Doubts));
    }

    [Theory]
    [InlineData("duplicate-call? lookup-call", "{'street':'Main'}", true, true)]
    [InlineData("duplicate-call", "{'street':'Main'}", false, true)]
    [InlineData("duplicate-call", "{'street':'Main'}", true, false)]
    [InlineData("duplicate-call", "{'sum':30}", true, true)]
    public void A_yes_or_no_before_the_first_write_of_each_request_is_a_check(string verdict, string body, bool comesFirst, bool recurs)
    {
        string call = $"/a:{body}>{{'ok':true}}";
        ObservedCall post = Call("POST /a", ServerRole.Service), update = Call("UPDATE docs");
        var request = new JudgedRequest($"200 {Renamed} {call}")
        {
            Twice = recurs ? $"200 {Renamed} {call} {call}" : $"200 {Renamed} {call}",
            Calls = comesFirst ? [post, update] : [update, post],
        };

        Assert.Equal(verdict, request.VerdictOf(Trial($"200 {Renamed} {call} {call}")));
    }

    [Theory]
    [InlineData("INSERT INTO pays")]
    [InlineData("UPDATE pays SET error")]
    public void No_row_excuses_a_charge_that_the_retry_repeats(string afterFault)
    {
        var request = new JudgedRequest("200 +pays:state=ok /bank") { Calls = [Call("INSERT INTO pays")] };
        TrialResult trial = Trial("500 +pays:state=open /bank", "200 +pays:state=open +pays:state=ok /bank /bank");

        Assert.True(request.Judge.Judge(At(trial, Call("POST /bank", ServerRole.Service), Call(afterFault)))!.IsError);
    }

    [Theory]
    [InlineData("partial-write? compensation", "payment-17", "payment-18")]
    [InlineData("partial-write", "user-17-3f2c9a17", "user-17-8b01d4e2")]
    [InlineData("partial-write", "3f2c9a17", "8b01d4e2")]
    [InlineData("partial-write", null, null)]
    public void An_attempt_with_its_own_row_and_key_can_be_reconciled(string verdict, string? key, string? keyOfRetry)
    {
        TrialResult trial = Trial("500 +pays#17:state=open /bank", "200 +pays#17:state=open +pays#18:state=ok /bank /bank");
        RequestOutcome first = trial.First with { Effects = [trial.First.Effects[0] with { IdempotencyKey = key }] };
        RequestOutcome retry =
            trial.Second! with { Effects = [first.Effects[0], trial.Second.Effects[1] with { IdempotencyKey = keyOfRetry }] };

        Assert.Equal(verdict, new JudgedRequest("200 +pays:state=ok /bank").VerdictOf(trial with { First = first, Second = retry }));
    }

    [Fact]
    public void A_lookup_that_the_retry_repeats_does_not_hide_a_deleted_row()
    {
        const string Lookup = "/geo:a>[1;2]";
        var request = new JudgedRequest($"200 {Renamed} {Lookup}");

        Assert.Equal("partial-write", request.VerdictOf(Trial($"500 -docs#7 {Lookup}", $"200 {Renamed} {Lookup} {Lookup}")));
    }

    [Theory]
    [InlineData("unhandled-conflict? tolerated-answer", "id", 409)]
    [InlineData("double-use", "id", 401)]
    [InlineData("double-use", "tag", 409)]
    public void A_new_value_of_a_row_grants_access_unless_it_behaves_like_a_version(string verdict, string column, int refusal)
    {
        var request = new JudgedRequest("200 ~a docs#7:tag=z>a")
        {
            Again = "200 ~b docs#7:tag=z>b",
            Twice = $"{refusal} docs#7:tag=z>b",
            Calls = [Call($"SELECT * FROM docs WHERE {column} = ?")],
        };

        Assert.Equal(verdict, request.VerdictOf(Overlap("200/200 ~c ~d docs#7:tag=z>d")));
    }
}
