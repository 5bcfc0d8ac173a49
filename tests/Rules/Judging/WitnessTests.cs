using SimGraph.Rules.Judging;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>In each test, one rule gives a witnessed error and one with an assumption.</summary>
public sealed class WitnessTests
{
    private const string Sale = "stock#1:count=50>49";

    [Fact]
    public void A_retry_that_hangs_is_witnessed_and_one_that_fails_does_not_stand_for_it()
    {
        RequestJudge judge = new JudgedRequest($"200 {Sale}").Judge;

        AssertDiffer(judge.Judge(Trial("500", "0")), judge.Judge(Trial("500", "500")));
    }

    [Fact]
    public void A_lost_write_is_witnessed_only_by_its_test()
    {
        RequestJudge judge = new JudgedRequest($"200 {Sale} +orders:sum=30").Judge;

        AssertDiffer(judge.Judge(Trial("200"), "Expected 49"), judge.Judge(Trial("200")));
    }

    [Fact]
    public void A_repetition_is_witnessed_only_if_the_application_makes_it()
    {
        const string Charge = "/charges:30>202", Twice = $"200 {Charge} {Charge} {Sale}";
        RequestJudge judge = new JudgedRequest($"200 {Charge} {Sale}").Judge;

        AssertDiffer(judge.Judge(Trial(Twice)), judge.Judge(Trial($"500 {Charge}", Twice)));
    }

    [Fact]
    public void A_duplicate_call_is_witnessed_only_if_its_server_shows_that_it_acts()
    {
        static RequestVerdict? Twice(string call) =>
            new JudgedRequest($"200 {call}") { Twice = $"409 {call}" }.Judge.Judge(Overlap($"200/200 {call} {call}"));

        AssertDiffer(Twice("/charges:30>202"), Twice("/charges:30"));
    }

    private static void AssertDiffer(RequestVerdict? witnessed, RequestVerdict? assumed)
    {
        Assert.Equal((true, false, true), (witnessed!.IsWitnessed, assumed!.IsWitnessed, assumed.IsError));
        Assert.Equal(assumed.Rule.Assumption, assumed.Basis.Sentence);
        Assert.Equal((true, false), (witnessed.Covers(assumed), assumed.Covers(witnessed)));
    }
}
