using SimGraph.Rules.Calls;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Doubts;

/// <summary>A condition that can be tried is tried, and only a condition that fits the evidence is printed.</summary>
public sealed class ConditionTests
{
    private const string One = "stock#1:count=50>49", Done = "jobs#2:state=new>done", Run = "/runs:a>202";
    private const string Lease = $"jobs#1:until=2020-01-01T00:00:00>{Now}:05:00";

    private static readonly JudgedRequest Put =
        new($"204 {Done} {Run}") { Route = "PUT /jobs/{id}/done", Twice = $"204 {Done} {Run} {Run}" };
    private static readonly JudgedRequest Intake = new("200 +samples#1 +analyses:sample=1")
    {
        IsHandler = true,
        Calls = [Call("SELECT 1 FROM samples"), Call("INSERT INTO samples"), Call("INSERT INTO analyses")],
    };

    [Fact]
    public void A_retry_that_would_send_a_call_twice_is_not_recommended()
    {
        RequestVerdict verdict = Put.Judge.Judge(Trial($"500 {Done}", Put.Once))!;

        Assert.Equal(("partial-write", true), (verdict.Rule.Name, verdict.IsError));
        Assert.EndsWith("if only the answer was lost, POST /runs is sent twice.", verdict.Explanation, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("duplicate-call", "PUT /jobs/{id}/done", Run)]
    [InlineData("duplicate-call", "DELETE /jobs/{id}", Run)]
    [InlineData("sound", "POST /jobs/{id}/done", Run)]
    [InlineData("sound", "PUT /jobs/{id}/done", "")]
    [InlineData("sound", "PUT /jobs/{id}/done", $"{Run} +history")]
    public void Only_an_idempotent_method_must_survive_its_repetition(string verdict, string route, string added) => Assert.Equal(
        verdict, (Put with { Route = route }).VerdictOf(Trial(Put.Once, $"{Put.Once} {added}".TrimEnd(), new RepetitionTrial())));

    [Fact]
    public void A_call_that_gets_the_same_plain_answer_again_may_be_an_upsert()
    {
        JudgedRequest request = Put with { Once = $"204 {Done} /index", Twice = $"204 {Done} /index /index" };

        Assert.Equal("duplicate-call? receiver-deduplicates", request.VerdictOf(Trial(request.Once, request.Twice, new RepetitionTrial())));
        Assert.Contains(
            "a retry sends POST /index twice, so that call must be idempotent.",
            request.Judge.Judge(Trial($"500 {Done}", request.Once))!.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void A_version_does_not_make_a_repetition_a_new_request()
    {
        JudgedRequest request = Put with { Once = $"204 {Done},v=3>4 {Run}", Twice = $"204 {Done},v=3>5 {Run} {Run}" };

        Assert.Equal("duplicate-call", request.VerdictOf(Trial(request.Once, request.Twice, new RepetitionTrial())));
    }

    [Fact]
    public void A_caught_failure_asks_for_a_retry_and_is_an_error_if_that_is_skipped()
    {
        RequestVerdict screened = Intake.Judge.Judge(Caught(Trial("200 +samples#1")))!;
        RequestVerdict confirmed = Intake.Judge.Judge(Caught(Trial("200 +samples#1", "200 +samples#1")))!;

        Assert.True(screened is { IsError: false, NeedsRetry: true, MayRise: true, AcceptableTable: null });
        Assert.True(confirmed is { IsError: true, AcceptableTable: null });
        Assert.EndsWith("A retry gets success, and changes nothing.", confirmed.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public void A_table_whose_row_is_lost_is_never_offered_for_the_baseline()
    {
        const string Row = "+visits:page=home";
        var request = new JudgedRequest($"200 {One} {Row}");

        RequestVerdict lost = request.Judge.Judge(Trial($"200 {One}"))!, repeated = request.Judge.Judge(Trial($"200 {One} {Row} {Row}"))!;

        Assert.Equal((null, "visits"), (lost.AcceptableTable, repeated.AcceptableTable));
        Assert.Contains("visits is a log that may lack a row", lost.Explanation, StringComparison.Ordinal);
        Assert.Contains("table visits", lost.OtherCauses);
    }

    [Theory]
    [InlineData("partial-write? lock-expires", $"200 {One}", "A retry after 5 min gets 200, and completes it.")]
    [InlineData("partial-write", "200 stock#1:count=50>48", "A retry after 5 min gets 200. Committed by both")]
    [InlineData("partial-write", $"409 {Lease}", "Waiting does not help: an hour later, retries still fail.")]
    public void A_lease_is_awaited(string verdict, string later, string sentence)
    {
        var request = new JudgedRequest($"200 {One}");
        TrialResult trial = Then(Trial($"500 {Lease}", $"409 {Lease}"), later);

        Assert.Equal(verdict, request.VerdictOf(trial));
        Assert.Contains(sentence, request.Judge.Judge(trial)!.Explanation, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("no-recovery? lock-expires", "409", $"200 {One}", "Tried: a retry succeeds after 5 min.")]
    [InlineData("no-recovery? lock-expires", "0", $"200 {One}", "Tried: a retry succeeds after 5 min.")]
    [InlineData("no-recovery", "503", "503", "Waiting does not help: an hour later, retries still fail.")]
    [InlineData("sound", "503", $"200 {One}", null)]
    public void A_lock_is_awaited(string verdict, string retry, string later, string? sentence)
    {
        var request = new JudgedRequest($"200 {One}");
        TrialResult trial = Then(Trial("500", retry), later);

        Assert.True(request.Judge.Judge(Trial("500", retry))!.NeedsTime);
        Assert.Equal(verdict, request.VerdictOf(trial));
        Assert.Contains(sentence ?? string.Empty, request.Judge.Judge(trial)?.Explanation ?? string.Empty, StringComparison.Ordinal);
    }

    [Fact]
    public void A_wait_that_a_frozen_clock_prevents_is_named()
    {
        TrialResult trial = Trial($"500 {Lease}", $"409 {Lease}") with { FrozenClock = "IClock" };

        Assert.Contains(
            "Not tried, because the test has frozen IClock.", new JudgedRequest($"200 {One}").Judge.Judge(trial)!.Explanation,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "jobs#1:state=new>running", "jobs#1:state=new>failed")]
    [InlineData(false, $"jobs#1:state=new>running {One}", $"jobs#1:state=new>failed {One}")]
    [InlineData(false, "jobs#1:latitude=50.06", "jobs#1:latitude=0")]
    public void A_stored_failure_is_minor_if_it_is_a_state_and_keeps_no_amount(bool isMinor, string usual, string stored)
    {
        TrialResult trial = At(Trial($"204 {stored}"), Call("POST /runs", ServerRole.Service), Call("UPDATE jobs SET error"));

        RequestVerdict verdict = new JudgedRequest($"204 {usual} /runs").Judge.Judge(trial)!;

        Assert.Equal((false, isMinor), (verdict.IsError, verdict.IsMinor));
    }

    [Theory]
    [InlineData("partial-write? write-counter", "UPDATE t", "", "+orders:sum=30")]
    [InlineData("partial-write? write-counter", "UPDATE t RETURNING n", "", "+orders:user=7")]
    [InlineData("partial-write", "UPDATE t RETURNING n", ",title==news", "+likes:post=7")]
    [InlineData("partial-write", "UPDATE t", "", "+likes:post=7")]
    public void A_counter_that_a_failed_request_has_raised_may_limit_a_rate(string verdict, string update, string others, string row)
    {
        var request = new JudgedRequest($"200 t#7:n=3>4{others} {row}") { Calls = [Call(update), Call("INSERT INTO others")] };

        Assert.Equal(verdict, request.VerdictOf(Trial("500 t#7:n=3>4", $"200 t#7:n=3>5 {row}")));
    }

    [Theory]
    [InlineData("lost-write? write-counter", $"200 {One}", null)]
    [InlineData("partial-write", "500 +orders:sum=30", $"200 {One} +orders:sum=30 +orders:sum=30 users#1:s=a>d")]
    public void A_concurrency_token_excuses_only_itself(string verdict, string first, string? retry)
    {
        string others = retry is null ? One : $"{One} +orders:sum=30";
        var request = new JudgedRequest($"200 {others} users#1:s=a>b")
        {
            Again = $"200 {others} users#1:s=a>c",
            Calls = [Call("UPDATE users SET s = ? WHERE id = ? AND s = ?")],
        };

        Assert.Equal(verdict, request.VerdictOf(Trial(first, retry)));
    }

    [Fact]
    public void Several_doubts_can_each_excuse_some_changes()
    {
        const string Paid = "orders#1:paid=f>t";
        var request = new JudgedRequest($"200 {Paid},n=11>12 +visits");

        Assert.Equal(
            "partial-write? write-counter log-table",
            request.VerdictOf(Trial("500 orders#1:n=11>12 +visits", $"200 {Paid},n=11>13 +visits +visits")));
    }

    [Theory]
    [InlineData("lost-write? write-counter", "/mails")]
    [InlineData("lost-write? later-completion", "")]
    public void A_job_that_counts_its_attempts_is_minor_only_if_it_is_done(string verdict, string call)
    {
        ObservedCall send = Call("POST /mails", ServerRole.Service, CallOwners.Background);
        var request = new JudgedRequest("200 +jobs:tries=1 /mails") { Calls = [send] };

        Assert.Equal(verdict, request.VerdictOf(At(Trial($"200 +jobs:tries=2 {call}".TrimEnd()), send)));
    }

    [Fact]
    public void The_gravest_trial_of_a_cause_covers_the_others_but_not_the_reverse()
    {
        var request = new JudgedRequest($"200 {One} {Done}");
        RequestVerdict clean = request.Judge.Judge(Trial("200"), "fails")!, halfDone = request.Judge.Judge(Trial($"200 {One}"), "fails")!;

        Assert.Equal((true, false), (halfDone.Covers(clean), clean.Covers(halfDone)));

        // If the test overlooks one lost write, it may still notice the other.
        Assert.False(request.Judge.Judge(Trial($"200 {One}"))!.Covers(request.Judge.Judge(Trial("200"))!));
    }

    private static TrialResult Caught(TrialResult trial) => trial with { First = trial.First with { MayHaveNotified = true } };
}
