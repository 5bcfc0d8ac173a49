using SimGraph.Hosting.Requests.Findings;
using SimGraph.Hosting.Requests.Routes;
using SimGraph.Hosting.Requests.Trials;
using SimGraph.Tests.Requests.Judging;
using Xunit;
using static SimGraph.Tests.Requests.Judging.JudgedRequest;

namespace SimGraph.Tests.Requests.Findings;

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

    private static RequestFinding Find(JudgedRequest request, TrialResult trial) =>
        new(request.Judge.Expected.Plan, trial, request.Judge.Judge(trial)!);
}
