using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Requests;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Trials;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;
using static SimGraph.Tests.Rules.Judging.StateExamples;

namespace SimGraph.Tests.Rules.Requests;

/// <summary>Each rule has a faulty trial, which breaks it, and a similar sound trial, which breaks no rule.</summary>
public sealed class RuleTests
{
    private const string One = "stock#1:count=50>49", Two = "stock#1:count=50>48", Order = $"{One} +orders:sum=30";
    private const string Shipped = "orders#1:state=open>shipped";
    private const string OwnQuery = "SELECT FROM users WHERE id = 1";

    private static readonly ObservedCall Claim = Call("UPDATE jobs SET state", owner: CallOwners.Background) with { Worker = "Worker" };
    private static readonly ObservedCall Finish =
        Claim with { Name = "UPDATE jobs SET done", Statements = [new("UPDATE jobs SET done")] };
    private static readonly ObservedCall Deliver = Call("deliver", ServerRole.Broker, CallOwners.Background) with { Writes = false };
    private static readonly JudgedRequest Sale = new($"200 {One}") { Twice = $"200 {Two}" };
    private static readonly JudgedRequest Purchase = new($"200 {Order}");
    private static readonly JudgedRequest Job = new("200 +jobs:state=done") { Calls = [Call("INSERT INTO jobs"), Claim, Finish] };

    private static readonly Dictionary<string, Example> Examples = new()
    {
        ["lost-update"] = new(Sale, Overlap($"200/200 {One}"), Overlap($"200/409 {One}")),
        ["write-skew"] = new(
            new($"200 {Shipped}") { Twice = $"200 {Shipped}" }, Overlap($"200/200 {Shipped} -items#1"), Overlap($"200/200 {Shipped}")),
        ["double-use"] = new(
            new("200 ~a -links#1") { Again = "200 ~b -links#1", Twice = "404 -links#1" },
            Overlap("200/200 ~c ~d -links#1"), Overlap("200/404 ~c -links#1")),
        ["unhandled-conflict"] = new(
            new("201 +users") { Twice = "409 +users" }, Overlap("201/500 +users"), Overlap("201/409 +users")),
        ["conflicting-answers"] = new(
            new("200 ~8 t#1:n=7>8") { Twice = "200 ~9 t#1:n=7>9" }, Overlap("200/200 ~9 ~9 t#1:n=7>9"), Overlap("200/200 ~9 ~8 t#1:n=7>9")),
        ["duplicate-row"] = new(new("201 +reviews"), Trial("201 +reviews +reviews"), Trial("201 +reviews")),
        ["double-update"] = new(Sale, Trial($"200 {Two}"), Trial($"200 {One}")),
        ["duplicate-call"] = new(new("200 /charges"), Trial("200 /charges /charges"), Trial("200 /charges")),
        ["duplicate-delivery"] = new(Sale with { Calls = [Deliver] }, Redelivery($"200 {Two}"), Redelivery($"200 {One}")),
        ["partial-write"] = new(Purchase, Trial($"500 {One}", $"200 {Two} +orders:sum=30"), Trial("500", $"200 {Order}")),
        ["lost-write"] = new(Purchase, Trial($"200 {One}"), Trial($"200 {Order}")),
        ["ignored-failure"] = new(
            Sale, At(Trial($"200 {One}"), Call("DEL price", ServerRole.Cache)),
            At(Trial($"200 {One}"), Call("GET price", ServerRole.Cache)))
        {
            TestFailure = "Expected 7",
        },
        ["fallback-value"] = new(
            new("200 ~['nuts']"), At(Trial("200 ~[]"), Call("SELECT 1")), At(Trial("503", "200 ~['nuts']"), Call("SELECT 1"))),
        ["wrong-status"] = new(Sale, Trial("400", $"200 {One}"), Trial("503", $"200 {One}")),
        ["unrelated-exception"] = new(Sale, Throwing(new([], "Load", "null") { IsUnrelated = true }), Throwing(new([], "Load", "reset"))),
        ["no-recovery"] = new(Sale, Trial("500", "500"), Trial("500", $"200 {One}")),
        ["hang"] = new(Sale, Trial("0"), Trial("504", $"200 {One}")),
        ["resource-leak"] = new(Sale, Trial("500", $"200 {One}") with { Leak = "connection" }, Trial("500", $"200 {One}")),
        ["slow-call"] = new(
            Sale, Throwing(new([], "Save", "in use") { IsInvalidUse = true }, new DelayTrial()),
            Throwing(new([], "Save", "timeout"), new DelayTrial())),
        ["late-use"] = new(Sale, Late(Trial(Sale.Once), Disposed), Late(Trial(Sale.Once), Disposed with { IsOfDisposedObject = false })),
        ["host-stops"] = new(Job, Stopping(At(Trial(Job.Once), Claim)), At(Trial(Job.Once), Claim)),
        ["worker-ends"] = new(Job, Further(At(Trial(Job.Once), Claim), "200"), Further(At(Trial(Job.Once), Claim), Job.Once)),
        ["unclean-stop"] = new(
            Job, Restart(Job.Once) with { Stop = new(OwnerKind.Host, "Host.StopAsync") { Active = new("Job.Run") } }, Restart(Job.Once)),
        ["lost-work"] = new(
            Job, Then(Restart("200 +jobs:state=new"), "200 +jobs:state=new"), Then(Restart("200 +jobs:state=new"), Job.Once)),
        ["stuck-work"] = new(Job, Then(CrashAfterClaim(), "200 +jobs:state=running"), Then(CrashAfterClaim(), Job.Once)),
        ["volatile-work"] = new(Job, Trial("200", kind: new CrashTrial()), Trial(Job.Once, kind: new CrashTrial())),
        ["single-instance"] = new(Sale, OnReplica($"200/200 {One}"), OnReplica($"200/200 {Two}")),
        ["stale-read"] = new(new("200 ~10"), CachedRead(next: "10"), CachedRead(next: "12")),
        ["incomplete-cache-key"] = new(Profile, ReadByOtherUser("SELECT FROM users WHERE id = 2"), ReadByOtherUser(OwnQuery)),
        ["exceeded-limit"] = new(LastItem, AtBoundary(Oversold), AtBoundary("409/200 stock#1:count=1>0")),
        ["missed-job"] = new(Mailing, Held(LongHold.Period, "200/200 +jobs +jobs /mails"), Held(LongHold.Period, $"200/200 {Both}")),
        ["crossed-answers"] = new(
            Profile, Trial("200/200 ~bob ~bob", null, new OverlapTrial(), 0), Trial("200/200 ~ann ~bob", null, new OverlapTrial(), 0)),
        ["unsafe-repetition"] = new(Refund, Repeated(Refund.Twice!), Repeated(Refund.Once)),
        ["failed-read"] = new(
            new("200"), At(Trial("200 -users#1"), Call("GET /users"), Call("DELETE FROM users")),
            At(Trial("200 +errors"), Call("GET /users"), Call("INSERT INTO errors"))),
        ["skipped-rows"] = new(Purge, WithCopies("200 -files#1 +files#4", pages: 2), WithCopies("200 -files#1", pages: 2)),
        ["expired-token"] = new(new("200"), WithToken(ageMinutes: 61), WithToken(ageMinutes: 59)),
        ["time-dependence"] = new(Sale, Probe(StateKind.Later, "500"), Probe(StateKind.Later, "410")),
        ["early-request"] = new(Placing, Swap("202", $"202 {Placed}"), Swap("202 +parked", $"202 +parked {Placed}")),
    };

    public static TheoryData<string> Rules => [.. RequestRules.All.Select(static rule => rule.Name)];

    [Theory]
    [MemberData(nameof(Rules))]
    public void A_faulty_trial_breaks_the_rule_and_a_sound_one_does_not(string rule)
    {
        Assert.True(Examples.TryGetValue(rule, out Example? example), $"Add an example of the rule {rule} to {nameof(RuleTests)}.");

        Assert.Equal(rule, example.Request.Judge.Judge(example.Faulty, example.TestFailure)?.Rule.Name);
        Assert.Equal("sound", example.Request.VerdictOf(example.Sound, example.TestFailure));
    }

    [Fact]
    public void Each_error_is_witnessed_or_has_the_assumption_of_its_rule()
    {
        var rules = Examples.Values.Select(static one => one.Request.Judge.Judge(one.Faulty, one.TestFailure)!)
            .Where(static verdict => verdict.IsError).ToLookup(static error => error.IsWitnessed, static error => error.Rule);

        Assert.Equal(
            [
                "double-update", "duplicate-delivery", "duplicate-row", "exceeded-limit", "hang", "host-stops", "ignored-failure",
                "lost-update", "worker-ends", "write-skew",
            ],
            rules[true].Select(static rule => rule.Name).Order(StringComparer.Ordinal));
        Assert.All(rules[false], static rule => Assert.NotNull(rule.Assumption));
    }

    [Fact]
    public void Each_rule_is_listed() => Registrations.AssertComplete(RequestRules.All, nameof(RequestRules));

    [Fact]
    public void No_kind_of_trial_can_lose_a_change_unnoticed()
    {
        IEnumerable<TrialKind> withOneRequest = TrialKinds.All.Where(static kind => kind.Fault is not null)
            .Where(static kind => kind is not OverlapTrial and { QueuesSecondCopy: false });

        Assert.All(withOneRequest, static kind => Assert.NotEqual("sound", Purchase.VerdictOf(Trial($"200 {One}", kind: kind))));
    }

    [Fact]
    public void A_conflict_in_another_service_is_not_repaired_with_SQL()
    {
        var request = new JudgedRequest("200 /blob:4") { Twice = "200 /blob:4 /blob:3" };

        Assert.Contains("If-Match", request.Judge.Judge(Overlap("200/200 /blob:4"))!.Repair, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("10", "stale-read")]
    [InlineData("12", "sound")]
    public void A_command_is_stale_only_if_the_old_cache_keeps_its_answer(string afterwards, string verdict) => Assert.Equal(
        verdict, new JudgedRequest("200 ~10")
            .VerdictOf(CachedRead(next: "10").With(ControlKind.OldCaches, Trial($"200 ~{afterwards}").First)));

    [Theory]
    [InlineData(1, "sound")]
    [InlineData(2, "skipped-rows")]
    public void Less_than_a_full_page_counts_only_if_the_request_asks_for_another(int pages, string verdict) =>
        Assert.Equal(verdict, Purge.VerdictOf(WithCopies("200 -files#1 +files#3 +files#4", pages)));

    [Fact]
    public void An_entry_that_differs_on_each_host_needs_no_user_in_its_key() =>
        Assert.Equal("sound", Profile.VerdictOf(ReadByOtherUser("SELECT FROM users WHERE id = 2", control: "200 ~eve")));

    [Fact]
    public void A_value_that_each_load_generates_is_not_stale() =>
        Assert.Equal("sound",
            new JudgedRequest("200 ~10").VerdictOf(CachedRead(next: "10").With(ControlKind.NewHost, Trial("200 ~17").First)));

    private static TrialResult Restart(string outcome) => Trial(outcome, kind: new RestartTrial());

    private static TrialResult Redelivery(string outcome) => At(Trial(outcome, kind: new RedeliveryTrial()), Deliver, Deliver, Deliver);

    private static TrialResult Throwing(RequestError error, TrialKind? kind = null)
    {
        TrialResult trial = Trial("500", $"200 {One}", kind);
        return trial with { First = trial.First with { Errors = [error] } };
    }

    private static TrialResult Stopping(TrialResult trial) => trial with { First = trial.First with { HasHostStopped = true } };

    // The old worker claims the job and crashes. The new one runs the same claim.
    private static TrialResult CrashAfterClaim()
    {
        TrialResult crash = At(Trial("200 +jobs:state=running", kind: new CrashTrial()), Finish, Claim);
        return crash with { First = crash.First with { Calls = [Claim, .. crash.First.Calls] } };
    }

    private static TrialResult OnReplica(string both) =>
        At(OverlapWithReplica(both), Call("UPDATE stock"), Call("UPDATE stock") with { IsOfReplica = true });

    private static TrialResult CachedRead(string next) =>
        Then(ReadAfterWrite("200 ~10", $"200 ~{next}"), $"200 ~{next}")
            .With(ControlKind.NewHost, Trial("200 ~12").First).With(ControlKind.NewCaches, Trial("200 ~12").First);

    private static TrialResult ReadByOtherUser(string query, string control = "200 ~ann")
    {
        TrialResult trial = ReadAfterWrite("200 ~ann", "200 ~ann");
        RequestOutcome fresh = Trial("200 ~bob").First;
        return trial with
        {
            Trial = trial.Trial with { FurtherRequest = FurtherRequest.PartnerReads },
            Controls =
            [
                new(ControlKind.NewHost, fresh with { Calls = [Call(query, owner: CallOwners.Other)] }),
                new(ControlKind.NewCaches, fresh),
                new(ControlKind.WithoutCause, Trial(control).First with { Calls = [Call(OwnQuery, owner: CallOwners.Other)] }),
            ],
        };
    }

    private sealed record Example(JudgedRequest Request, TrialResult Faulty, TrialResult Sound)
    {
        public string? TestFailure { get; init; }
    }
}
