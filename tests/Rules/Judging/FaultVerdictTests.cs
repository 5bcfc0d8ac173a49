using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

public sealed class FaultVerdictTests
{
    private const string Debit = "accounts#1:balance=100>70", Credit = "accounts#2:balance=0>30", Transfer = $"{Debit} {Credit}";
    private const string DebitedTwice = $"accounts#1:balance=100>40 {Credit}";
    private const string Paid = "orders#1:paid=f>t";

    [Theory]
    [InlineData("sound", $"200 {Transfer}", null)]
    [InlineData("sound", "500", $"200 {Transfer}")]
    [InlineData("sound", "409", $"200 {Transfer}")]
    [InlineData("sound", $"499 {Transfer}", null)]
    [InlineData("sound", $"500 {Transfer}", "200 accounts#1:balance=100>40 accounts#2:balance=0>60")]
    [InlineData("sound", "200 ?", null)]
    [InlineData("partial-write", $"500 {Debit}", $"200 {DebitedTwice}")]
    [InlineData("partial-write", $"499 {Debit}", $"200 {DebitedTwice}")]
    [InlineData("partial-write", $"500 {Debit}", $"409 {Debit}")]
    [InlineData("partial-write? client-repeats", $"500 {Debit}", $"200 {Transfer}")]
    [InlineData("double-update", $"200 {DebitedTwice}", null)]
    [InlineData("lost-write", $"200 {Debit}", null)]
    [InlineData("lost-write", "200", null)]
    [InlineData("wrong-status? tolerated-answer", "404", $"200 {Transfer}")]
    [InlineData("hang", "0", null)]
    [InlineData("no-recovery", "500", "0")]
    [InlineData("no-recovery", "500", "500")]
    [InlineData("no-recovery", "500", "409")]
    [InlineData("no-recovery", "500", "200")]
    [InlineData("no-recovery? lock-expires", "500", "503")]
    public void A_transfer_is_applied_once_or_not_at_all(string verdict, string first, string? retry) =>
        Assert.Equal(verdict, new JudgedRequest($"200 {Transfer}").VerdictOf(Trial(first, retry)));

    [Theory]
    [InlineData("duplicate-row", "201 +reviews:id=1", "201 +reviews:id=2 +reviews:id=3", null)]
    [InlineData("sound", $"200 {Paid} /charges", "500 /charges", $"200 {Paid} /charges")]
    [InlineData("partial-write? log-table", $"200 {Paid} +Attempts", "500 +Attempts", $"200 {Paid} +Attempts +Attempts")]
    [InlineData("lost-write? log-table", $"200 {Paid} +app.audit_log:event=paid", $"200 {Paid}", null)]
    [InlineData("lost-write", $"200 {Paid} +app.audit_log:order=1", $"200 {Paid}", null)]
    [InlineData("partial-write? log-table", $"200 {Paid} +visits", "500 +visits", $"200 {Paid} +visits +visits")]
    [InlineData("partial-write", $"200 {Paid} +outbox", $"500 {Paid}", $"409 {Paid}")]
    [InlineData("partial-write", $"200 {Paid} +ledger:amount=5", "500 +ledger:amount=5", $"200 {Paid} +ledger:amount=5 +ledger:amount=5")]
    [InlineData("partial-write? failure-record", "200 +jobs:state=done", "500 +jobs:state=open", "200 +jobs:state=open +jobs:state=done")]
    [InlineData("lost-write? valid-alternative", "200 +jobs:retry_count=0", "200 +jobs:retry_count=1", null)]
    [InlineData("double-update? write-counter", $"200 {Paid},n=11>12", $"200 {Paid},n=11>13", null)]
    [InlineData("sound", $"302 {Paid}", "200", null)]
    [InlineData("lost-write", "200 tokens#1:revoked=2030-01-01T10:00:00", "200", null)]
    [InlineData("lost-write", "200 visits#1:start=2030-01-01T10:00:00>2030-01-02T10:00:00", "200", null)]
    [InlineData("lost-write", $"200 {Paid}", $"200 {Paid} -tags#1", null)]
    public void Sound_designs_are_told_from_similar_bugs(string verdict, string once, string first, string? retry) =>
        Assert.Equal(verdict, new JudgedRequest(once).VerdictOf(Trial(first, retry)));

    [Theory]
    [InlineData("id=1", "id=1", "id=3")]
    [InlineData("code=a", "code=b", "code=c")]
    [InlineData("at=2030-01-01T10:00:00", "at=2030-01-01T10:00:01", "at=2030-01-01T10:00:07")]
    [InlineData("created=1900000000", "created=1900000001", "created=1900000007")]
    public void Generated_values_are_not_compared(string once, string again, string trial)
    {
        var request = new JudgedRequest($"201 +users:{once}") { Again = $"201 +users:{again}" };

        Assert.Equal("sound", request.VerdictOf(Trial($"201 +users:{trial}")));
        Assert.Equal("duplicate-row", request.VerdictOf(Trial($"201 +users:{trial} +users:{trial}")));
    }

    [Theory]
    [InlineData("sound", Transfer, "200")]
    [InlineData("sound", Transfer, "500")]
    [InlineData("sound", "+users:code=a", "200 +users:code=b")]
    [InlineData("partial-write", Transfer, $"500 {Debit}")]
    [InlineData("partial-write", Transfer, $"200 {Debit}")]
    [InlineData("partial-write? client-repeats", "-lines#1 -orders#1", "500 -lines#1")]
    [InlineData("double-update", Transfer, $"200 {DebitedTwice}")]
    public void A_method_is_judged_without_a_status(string verdict, string once, string first) =>
        Assert.Equal(verdict, new JudgedRequest($"200 {once}") { IsDirect = true }.VerdictOf(Trial(first)));

    [Theory]
    [InlineData("sound", "+outbox:sent=t /mails")]
    [InlineData("duplicate-call? receiver-deduplicates", "+outbox:sent=t /mails /mails")]
    [InlineData("lost-write? later-completion", "+outbox:sent=f")]
    [InlineData("lost-write", "+outbox:sent=t")]
    public void An_outbox_delivers_at_least_once(string verdict, string effect)
    {
        ObservedCall send = Call("POST /mails", ServerRole.Service, CallOwners.Background);
        var request = new JudgedRequest($"200 {Paid} +outbox:sent=t /mails")
        {
            Calls = [Call("INSERT INTO outbox"), send, Call("UPDATE outbox", owner: CallOwners.Background)],
        };

        Assert.Equal(verdict, request.VerdictOf(At(Trial($"200 {Paid} {effect}"), send)));
    }

    [Theory]
    [InlineData("ignored-failure", "PUT /price", $"200 {Paid}", "DEL price")]
    [InlineData("ignored-failure", "PUT /price", $"200 {Paid}", "SET price")]
    [InlineData("sound", "GET /price", "200", "SET price")]
    [InlineData("sound", "GET /price", "200", "GET price")]
    public void A_cache_may_be_empty_but_not_stale(string verdict, string route, string outcome, string command)
    {
        ObservedCall call = Call(command, ServerRole.Cache);
        var request = new JudgedRequest(outcome) { Route = route, Calls = [call] };
        TrialResult trial = At(Trial(outcome), call);

        Assert.True(request.Judge.IsIgnored(trial));
        Assert.False(request.Judge.IsIgnored(trial with { First = trial.First with { Calls = [call, call] } }));
        Assert.Equal("sound", request.VerdictOf(trial));
        Assert.Equal("sound", request.VerdictOf(At(Trial("500", outcome), call), "Expected 200"));
        Assert.Equal(verdict, request.VerdictOf(trial, "Expected 7"));
    }

    [Theory]
    [InlineData(false, false, null)]
    [InlineData(true, false, "exception Shop.Load")]
    [InlineData(false, true, "host-stops Shop.Load")]
    public void An_exception_is_one_cause_for_all_routes(bool isUnrelated, bool stops, string? cause)
    {
        var error = new RequestError([], "Shop.Load", "text") { IsUnrelated = isUnrelated };
        var outcome = new RequestOutcome(500) { HasHostStopped = stops, Errors = [error] };

        Assert.Equal(cause, new JudgedRequest("200").Judge.Judge(Trial("500", "200") with { First = outcome })?.Cause);
    }

    [Fact]
    public void Routes_that_lose_the_same_row_at_the_same_line_are_one_finding()
    {
        static string? SiteOf(string own, string lost, int line)
        {
            ObservedCall call = Call("SELECT FROM users") with { Stack = [new("Audit.Write", "Audit.cs", line)] };
            return new JudgedRequest($"200 +{own} +{lost}").Judge.Judge(At(Trial($"500 +{own}", $"409 +{own}"), call))!.Site;
        }

        Assert.Equal(SiteOf("orders", "audit", 7), SiteOf("cases", "audit", 7));
        Assert.NotEqual(SiteOf("orders", "audit", 7), SiteOf("cases", "audit", 8));
        Assert.NotEqual(SiteOf("orders", "audit", 7), SiteOf("cases", "notes", 7));
    }

    [Fact]
    public void A_missing_idempotency_key_is_one_cause()
    {
        const string Double = $"{Paid} /charges /charges";
        RequestJudge judge = new JudgedRequest($"200 {Paid} /charges") { Twice = $"409 {Paid} /charges" }.Judge;

        Assert.All(
            [Trial($"200 {Double}"), Trial("500 /charges", $"200 {Double}"), Overlap($"200/200 {Double}")],
            trial => Assert.True(judge.Judge(trial) is { IsError: true, Cause: "resent POST /checkout" }));
    }

    [Fact]
    public void A_doubtful_table_can_be_accepted()
    {
        var request = new JudgedRequest($"200 {Paid} +visits");
        TrialResult trial = Trial($"200 {Paid} +visits +visits");

        Assert.Equal("table visits", request.Judge.Judge(trial)!.Cause);
        Assert.Equal("sound", (request with { Accepted = ["public.Visits"] }).VerdictOf(trial));
        Assert.Equal("duplicate-row", (request with { Calls = [Call("SELECT count(*) FROM visits")] }).VerdictOf(trial));
    }

    [Theory]
    [InlineData("409")]
    [InlineData("200")]
    public void What_does_not_repeat_is_not_judged(string again) =>
        Assert.Equal("sound", new JudgedRequest($"200 {Paid}") { Again = again }.VerdictOf(Trial("200")));

    [Fact]
    public void A_verdict_shows_the_committed_rows()
    {
        RequestVerdict verdict = new JudgedRequest($"200 {Transfer}").Judge.Judge(Trial($"500 {Debit}", $"200 {DebitedTwice}"))!;

        Assert.Equal("POST /checkout leaves a partial write if the database connection breaks", verdict.Title);
        Assert.Equal(
            "The answer is 500. Committed: accounts 1 balance 100 → 70. Missing: accounts 2 balance 0 → 30.\nA retry gets 200. "
                + "Committed by both: accounts 1 balance 100 → 40. Without the fault: accounts 1 balance 100 → 70. "
                + "1 other change is the same.",
            verdict.Explanation);
        Assert.Equal([new("accounts 2", "balance", "unchanged", "0 → 30")], verdict.Rows!.Rows);
    }

    [Fact]
    public void A_partial_write_names_the_tables_that_lack_a_change() =>
        Assert.Equal(["gifts"], new JudgedRequest($"200 {Debit} +gifts").Judge.Judge(Trial($"500 {Debit}"))!.IncompleteTables);

    [Fact]
    public void Changes_beyond_the_usual_ones_are_called_extra()
    {
        RequestVerdict verdict =
            new JudgedRequest($"200 {Transfer}").Judge.Judge(Trial($"500 {Debit}", $"200 {Debit} {Paid} {Credit}"))!;

        Assert.Contains("Committed by both: the usual changes. Extra: ", verdict.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_many_rows_only_those_that_differ_are_shown()
    {
        string others = string.Join(' ', Enumerable.Range(10, 40).Select(static key => $"accounts#{key}:balance=0>1"));

        RequestVerdict verdict = new JudgedRequest($"200 {others} {Transfer}").Judge.Judge(Trial($"200 {others} {DebitedTwice}"))!;

        Assert.EndsWith(
            "Committed: accounts 1 balance 100 → 40. Without the fault: accounts 1 balance 100 → 70. 41 other changes are the same.",
            verdict.Explanation, StringComparison.Ordinal);
        Assert.Equal([new("accounts 1", "balance", "100 → 40", "100 → 70")], verdict.Rows!.Rows);
    }
}
