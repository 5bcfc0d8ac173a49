using SimGraph.Rules.Calls;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Routes;
using SimGraph.Rules.Trials;
using SimGraph.Simulation.Trace;
using SimGraph.Tests.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Findings;

public sealed class RequestFindingTests
{
    private const string Debit = "accounts#1:balance=100>70", Credit = "accounts#2:balance=0>30";

    private static readonly JudgedRequest Transfer = new($"200 {Debit} {Credit}");

    [Fact]
    public void An_error_explains_a_warning_about_the_same_half_done_state_only()
    {
        RequestFinding swallowed = Find(Transfer, Trial($"200 {Debit}"));
        RequestFinding crashed = Find(Transfer, Trial($"502 {Debit}", $"200 {Debit}", new CrashTrial()));
        RequestFinding otherHalf = Find(Transfer, Trial($"502 {Credit}", $"200 {Credit}", new CrashTrial()));

        Assert.Equal((true, false, false), (swallowed.Explains(crashed), crashed.Explains(swallowed), swallowed.Explains(otherHalf)));
    }

    [Fact]
    public void Of_two_equal_warnings_exactly_one_explains_the_other()
    {
        var request = new JudgedRequest($"200 {Debit} +visits:page=home");
        RequestFinding swallowed = Find(request, Trial($"200 {Debit}"));
        RequestFinding crashed = Find(request, Trial($"502 {Debit}", $"200 {Debit}", new CrashTrial()));

        Assert.Equal((false, false), (swallowed.Verdict.IsError, crashed.Verdict.IsError));
        Assert.NotEqual(swallowed.Explains(crashed), crashed.Explains(swallowed));
    }

    [Fact]
    public void A_joined_finding_names_its_own_route_first_and_has_all_doubts()
    {
        RequestFinding first = Find(Transfer with { Route = "POST /a" }, Trial($"500 {Debit}", Transfer.Once));
        RequestFinding shown = Find(Transfer with { Route = "POST /b" }, Trial($"502 {Debit}", $"409 {Debit}", new CrashTrial()));

        RequestFinding joined = shown.JoinedWith([first, shown], [], []);

        Assert.Equal(["POST /b", "POST /a"], joined.Routes.Select(static route => route.ToString()));
        Assert.Equal(["abrupt-end", "client-repeats"], joined.Doubts);
    }

    [Fact]
    public void An_error_about_another_column_of_a_route_is_a_second_bug()
    {
        var request = new JudgedRequest("200 +tags:name=a t#1:n=50>49 u#1:n=9>8")
        {
            Twice = "200 +tags:name=a t#1:n=50>48 u#1:n=9>7",
            Calls = [Call("SELECT * FROM tags WHERE name = ?"), Call("INSERT INTO tags")],
        };
        RequestFinding row = Find(request, Overlap("200/200 +tags:name=a +tags:name=a t#1:n=50>48 u#1:n=9>7"));
        RequestFinding first = Find(request, Overlap("200/200 +tags:name=a t#1:n=50>49 u#1:n=9>7"));
        RequestFinding second = Find(request, Overlap("200/200 +tags:name=a t#1:n=50>48 u#1:n=9>8"));
        RequestFinding both = Find(request, Overlap("200/200 +tags:name=a t#1:n=50>49 u#1:n=9>8"));

        Assert.Equal((true, true, false), (row.LeavesOpen(first), first.LeavesOpen(second), both.LeavesOpen(second)));
        Assert.Equal((false, true), (first.Verdict.Covers(second.Verdict), both.Verdict.Covers(second.Verdict)));
        Assert.Empty(row.JoinedWith([row], [row, first], []).OtherRules);
    }

    [Fact]
    public void A_finding_is_in_a_package_unless_its_route_or_a_frame_is_the_users_alone()
    {
        SourceFrame middleware = new("Log.InvokeAsync", "Log.cs", 7), resolver = new("Mutation.Pay", "Mutation.cs", 9);
        RequestFinding With(params SourceFrame[] stack) =>
            Find(Transfer with { Calls = [Call("UPDATE accounts") with { Stack = stack }] }, Trial($"200 {Debit}"));

        Assert.True(With(middleware).IsInPackage(static _ => true, [middleware]));
        Assert.False(With(resolver, middleware).IsInPackage(static _ => true, [middleware]));
        Assert.False(With().IsInPackage(static _ => false, []));

        RequestFinding silent = With();
        Assert.False((silent with { Verdict = silent.Verdict with { ExceptionFrames = [resolver] } }).IsInPackage(static _ => true, []));
        Assert.False(Find(Transfer with { Calls = [] }, Trial($"200 {Debit}")).IsInPackage(static _ => true, []));
    }

    [Fact]
    public void A_lost_update_is_placed_at_its_read_and_its_write_and_not_at_the_held_lookup()
    {
        var request = new JudgedRequest("200 t#1:n=50>49") { Twice = "200 t#1:n=50>48" };
        string[] statements = ["SELECT * FROM t", "SELECT * FROM users", "UPDATE t"];
        ObservedCall[] calls = [.. statements.Select((text, line) => Call(text) with { Step = line, Stack = [new("Sell", "A.cs", line)] })];
        calls[1] = calls[1] with { Fault = new OverlapTrial().Fault };
        TrialResult trial = Overlap("200/200 t#1:n=50>49");

        RequestStory story = Find(request, trial with { First = trial.First with { Calls = calls } }).Story();

        Assert.Equal((new ConflictingCalls(calls[0], calls[2]), calls[2]), (story.Conflict, story.Deciding));
    }

    private static RequestFinding Find(JudgedRequest request, TrialResult trial) =>
        new(request.Judge.Expected.Plan, trial, request.Judge.Judge(trial)!);
}
