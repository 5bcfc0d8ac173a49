using SimGraph.Rules.Calls;
using SimGraph.Rules.Doubts;
using SimGraph.Rules.Judging;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Effects;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;
using static SimGraph.Tests.Rules.Judging.StateExamples;

namespace SimGraph.Tests.Rules.Doubts;

/// <summary>Each doubt has a breach that it lowers, with the condition that users read, and a similar one that it does not.</summary>
public sealed class DoubtTests
{
    private const string One = "stock#1:count=50>49", Two = "stock#1:count=50>48", Paid = "orders#1:paid=f>t";
    private const string Stamp = $"users#1:seen={Now}:00:0", Lease = $"jobs#1:until=2020-01-01T00:00:00>{Now}:05:00";
    private const string Running = "jobs#1:state=new>running", Failed = "jobs#1:state=new>failed";

    private static readonly ObservedCall Post = Call("POST /mails", ServerRole.Service);
    private static readonly ObservedCall Relay = Post with { Owner = CallOwners.Background };
    private static readonly ObservedCall Mark = Call("UPDATE outbox", owner: CallOwners.Background);
    private static readonly JudgedRequest Sale = new($"200 {One}") { Twice = $"200 {Two}" };
    private static readonly JudgedRequest Payment = new($"200 {Paid} {One}");
    private static readonly JudgedRequest Mail = new($"200 {Paid} /mails") { Calls = [Post] };
    private static readonly JudgedRequest Start = new($"200 {Paid} /runs:a>202");
    private static readonly JudgedRequest Outbox = new("200 +outbox:sent=t /mails") { Calls = [Call("INSERT INTO outbox"), Relay, Mark] };
    private static readonly JudgedRequest Job = new("200 +jobs:state=done") { Calls = [Call("UPDATE jobs", owner: CallOwners.Background)] };

    private static readonly Dictionary<string, Example> Examples = new()
    {
        ["abrupt-end"] = new(
            "a crash may leave these changes",
            (Payment, Trial($"502 {One}", $"409 {One}", new CrashTrial())),
            (Payment, Then(Trial($"502 {One}", $"409 {One}", new CrashTrial()), $"409 {One}"))),
        ["cache-expires"] = new(
            "clients accept it until it expires, within 5 minutes", (new("200 ~10"), StaleUntil("12")), (new("200 ~10"), StaleUntil("10"))),
        ["caught-failure"] = new(
            "the handler reports what it has caught",
            (Payment, Caught(Trial("200", $"200 {Paid} {One}"))),
            (Payment, Caught(Trial($"200 {Paid}", $"200 {Paid}")))),
        ["client-repeats"] = new(
            "clients repeat a failed request",
            (Mail with { Twice = $"409 {Paid} /mails" }, Trial($"500 {Paid}", Mail.Once)),
            (Start with { Twice = $"{Start.Once} /runs:a>202" }, Trial($"500 {Paid}", Start.Once))),
        ["compensation"] = new(
            "the additional call compensates for the others",
            (Payment, Trial($"500 {One} /refunds", $"409 {One} /refunds")),
            (Payment, Trial($"500 {One}", $"409 {One}"))),
        ["expected-disposal"] = new(
            "the code expects this exception, and skips nothing that matters",
            (Sale, Late(Trial(Sale.Once), Disposed with { IsCaughtByType = true })),
            (Sale, Late(Trial("200", kind: new SlowTaskTrial()), Disposed with { IsCaughtByType = true }))),
        ["expiring-key"] = new(
            "the keys k only hold temporary state that may be inexact",
            (ComparedKeysTests.Request("Read Replace", "k!Hours:v=9>8", "k!Hours:v=9>7"), Overlap("200/200 k!Hours:v=9>8")),
            (ComparedKeysTests.Request("Read Replace", "k!Permanent:v=9>8", "k!Permanent:v=9>7"), Overlap("200/200 k!Permanent:v=9>8"))),
        ["skipped-number"] = new(
            "ids.last may skip a number",
            (new("200 ids#1:last=6>7 +t:n=7") { Twice = "200 ids#1:last=6>8 +t:n=7 +t:n=8" },
                Trial("500 ids#1:last=6>7", "200 ids#1:last=6>8 +t:n=8")),
            (new("200 ids#1:last=6>5 +t:n=5") { Twice = "200 ids#1:last=6>4 +t:n=5 +t:n=4" },
                Trial("500 ids#1:last=6>5", "200 ids#1:last=6>4 +t:n=4"))),
        ["failure-record"] = new(
            "all readers ignore rows that are left in this state",
            (new("200 +pays:state=ok"), Trial("500 +pays:state=new", "200 +pays:state=new +pays:state=ok")),
            (new("200 +pays:state=ok"), Then(Trial("500 +pays:state=new", "409 +pays:state=new"), "409 +pays:state=new"))),
        ["later-cleanup"] = new(
            "a later request deletes the expired rows of t",
            (new($"200 {One} -t#1:c=2020-01-01>") { Calls = [Call("DELETE FROM t WHERE c < now()")] }, Trial($"200 {One}")),
            (new($"200 {One} -t#1:c=2020-01-01>") { Calls = [Call("DELETE FROM t WHERE id = ?")] }, Trial($"200 {One}"))),
        ["later-completion"] = new(
            "later work completes it",
            (Outbox, At(Trial("200 +outbox:sent=f"), Relay)),
            (Outbox, Then(At(Trial("200 +outbox:sent=f"), Relay), "200 +outbox:sent=f"))),
        ["lock-expires"] = new(
            "this is a lease that expires",
            (Sale, Trial($"500 {Lease}", $"409 {Lease}")),
            (Sale, Then(Trial($"500 {Lease}", $"409 {Lease}"), $"409 {Lease}"))),
        ["log-table"] = new(
            "visits only records attempts",
            (new($"200 {Paid} +visits"), Trial($"200 {Paid} +visits +visits")),
            (new($"200 {Paid} +visits:fee=30"), Trial($"200 {Paid} +visits:fee=30 +visits:fee=30"))),
        ["lookup-call"] = new(
            "POST /a changes nothing",
            (new("200 /a:x>[1;2]"), Trial("200 /a:x>[1;2] /a:x>[1;2]")),
            (new("200 /a:x>{'id':1}"), Trial("200 /a:x>{'id':1} /a:x>{'id':1}"))),
        ["one-instance"] = new(
            "only one instance runs, also during a deployment",
            (Sale, At(OverlapWithReplica($"200/200 {One}"), Call("UPDATE stock") with { IsOfReplica = true })),
            (Sale, Overlap($"200/200 {One}"))),
        ["optional-call"] = new(
            "the failed call is optional", (Mail, At(Trial($"200 {Paid}"), Post)), (Mail, At(Trial($"200 {Paid}"), Call("SELECT 1")))),
        ["optional-query"] = new(
            "the changes of this query are optional",
            (Sale with { Route = "GET /file" }, Overlap($"200/200 {One}")),
            (Sale with { Route = "GET /file", Twice = $"410 {One}" }, Overlap($"200/200 {Two}"))),
        ["optional-timestamp"] = new(
            "no decision depends on the time in users.seen",
            (new($"200 {One} {Stamp}0") { Again = $"200 {One} {Stamp}1" }, Trial($"200 {One}")),
            (new($"200 {Stamp}0") { Again = $"200 {Stamp}1" }, Trial("200"))),
        ["periodic-work"] = new(
            "background work may combine or repeat these changes",
            (Sale with { Calls = [Call("UPDATE stock", owner: CallOwners.Background)] }, Overlap($"200/200 {One}")),
            (Sale with { Calls = [Call("UPDATE stock")] }, Overlap($"200/200 {One}"))),
        ["receiver-deduplicates"] = new(
            "the receiver recognizes duplicates",
            (Outbox, At(Trial($"{Outbox.Once} /mails"), Relay)),
            (Mail, At(Trial($"{Mail.Once} /mails"), Post))),
        ["reported-failure"] = new(
            "the answer reports the failure",
            (new($"200 ~200 {One}"), Trial("200 ~500")),
            (new($"200 ~49 {One}"), Trial("200 ~50"))),
        ["skipped-transaction"] = new(
            "the transaction of UnitOfWork, which the test skips, prevents it",
            (Payment with { SkippedTransaction = "UnitOfWork" }, Trial($"500 {One}", $"200 {Paid} {Two}")),
            (Payment with { SkippedTransaction = "UnitOfWork" }, Trial($"200 {One}"))),
        ["stored-failure"] = new(
            "someone acts on the failure that is stored",
            (new($"204 {Running} /mails"), At(Trial($"204 {Failed}"), Post, Call("UPDATE jobs SET error"))),
            (new($"204 {Running} /mails"), At(Trial("204 +errors:text=down"), Call("UPDATE jobs"), Call("INSERT INTO errors")))),
        ["test-double"] = new(
            "Bus stores the work durably outside of tests",
            (Job with { Calls = [Job.Calls[0] with { Dispatcher = "Bus" }] }, Trial("200", kind: new RestartTrial())),
            (Job, Trial("200", kind: new RestartTrial()))),
        ["toggle"] = new(
            "both clients want the same state",
            (new("200 +follows") { Twice = "200" }, Overlap("200/200 +follows")),
            (new("200 +follows") { Twice = "200" }, Overlap("200/200 +follows +follows"))),
        ["tolerated-answer"] = new(
            "clients accept a server error for the loser of a rare race",
            (new("201 +users") { Twice = "409 +users" }, Overlap("500/201 +users")),
            (new("201 +users") { Twice = "409 +users" }, Overlap("500/201 +users +users"))),
        ["valid-alternative"] = new(
            "both values are valid",
            (new("200 orders#1:depot=none>north"), Trial("200 orders#1:depot=none>south")),
            (Sale, Trial("200 stock#1:count=50>55"))),
        ["worker-pauses"] = new(
            "the worker only pauses after a failure",
            (Job, Further(Trial(Job.Once), "200") with { HasWaited = false, FrozenClock = "TimeProvider" }),
            (Job, Further(Trial(Job.Once), "200"))),
        ["write-counter"] = new(
            "orders.n only counts or marks writes and attempts",
            (new($"200 {Paid},n=11>12"), Trial($"200 {Paid},n=11>13")),
            (new("200 orders#1:n=11>12"), Trial("200 orders#1:n=11>13"))),
        ["edited-rows"] = new(
            "stock never has so many such rows", (LastItem, AtBoundary(Oversold, edited: "stock")), (LastItem, AtBoundary(Oversold))),
        ["fixed-offset"] = new(
            "the time zone of the application has no daylight saving time",
            (Mailing, Probe(StateKind.ClocksBack, Mailing.Once, "200 +jobs +jobs /mails")),
            (Sale, Probe(StateKind.Later, "500").With(ControlKind.NewHost, Trial(Sale.Once).First))),
        ["job-in-progress"] = new(
            "this is the intended result of a request during that step of the job",
            (Mailing, DuringJob($"200/200 {Both} -notes#1", hasClaimed: true)),
            (Mailing, DuringJob($"200/200 {Both} -notes#1", hasClaimed: false))),
        ["one-batch"] = new(
            "one request is meant to process at most 3 rows",
            (Purge, WithCopies("200 -files#1 +files#4", pages: 1)), (Purge, WithCopies("200 -files#1 +files#4", pages: 2))),
        ["ordered-clients"] = new(
            "it is sent only after POST /checkout has been processed", (Placing, Swap("202", $"202 {Placed}")), (Placing, Trial("202"))),
        ["renewed-on-refusal"] = new(
            "the application renews the token, and repeats the call, when the server answers 401",
            (new("200"), WithToken(ageMinutes: 61)), (new("200"), WithToken(ageMinutes: 61, isRefused: true))),
        ["short-calls"] = new(
            "this call never takes longer than the lock or the lease lasts",
            (Sale, Held(LongHold.Lease, $"200/200 {One}")), (Sale, Held(LongHold.Period, $"200/200 {One}"))),
        ["single-attempt"] = new(
            "no client or proxy repeats this request",
            (Refund, Repeated(Refund.Twice!)), (Refund with { HasIdempotencyKey = true }, Repeated(Refund.Twice!))),
        ["soft-limit"] = new(
            "simultaneous requests may exceed the rate limit", (LastItem, AtBoundary(Oversold, 429)), (LastItem, AtBoundary(Oversold))),
    };

    public static TheoryData<string> Doubts => [.. RequestRules.Doubts.Select(static doubt => doubt.Name)];

    [Theory]
    [MemberData(nameof(Doubts))]
    public void A_breach_that_fits_the_doubt_is_a_warning_with_its_condition(string doubt)
    {
        Example example = ExampleOf(doubt);

        RequestVerdict? verdict = example.Lowered.Request.Judge.Judge(example.Lowered.Trial);

        Assert.Equal([doubt], verdict?.Doubts);
        Assert.EndsWith($"This is sound if {example.Condition} (doubt {doubt}).", verdict!.Explanation, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Doubts))]
    public void A_similar_breach_that_does_not_fit_is_an_error(string doubt)
    {
        (JudgedRequest request, TrialResult trial) = ExampleOf(doubt).NotLowered;

        Assert.Matches("^(?!sound)[a-z-]+$", request.VerdictOf(trial));
    }

    [Fact]
    public void Each_doubt_belongs_to_a_rule() => Registrations.AssertComplete(RequestRules.Doubts, "the doubts of a rule");

    private static Example ExampleOf(string doubt)
    {
        Assert.True(Examples.TryGetValue(doubt, out Example? example), $"Add an example of the doubt {doubt} to {nameof(DoubtTests)}.");
        return example;
    }

    private static TrialResult Caught(TrialResult trial) => trial with { First = trial.First with { MayHaveNotified = true } };

    private static TrialResult StaleUntil(string later) =>
        Then(ReadAfterWrite("200 ~10", "200 ~10"), $"200 ~{later}").With(ControlKind.NewCaches, Trial("200 ~12").First);

    private sealed record Example(
        string Condition, (JudgedRequest Request, TrialResult Trial) Lowered, (JudgedRequest Request, TrialResult Trial) NotLowered);
}
