using System.Text.Json;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Comparison;
using SimGraph.Rules.Findings;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>Judges the work that outlives a request: its exceptions, and whether it continues after a fault.</summary>
public sealed class LateWorkVerdictTests
{
    private const string Pass = "+passages:gate=2";

    private static readonly ObservedCall Insert = OfWorker("INSERT INTO passages");
    private static readonly ObservedCall Finish = OfWorker("UPDATE jobs SET state");
    private static readonly ObservedCall Poll = OfWorker("DELETE FROM sessions");
    private static readonly ObservedCall Enqueue = Call("INSERT INTO jobs") with { Answer = "1" };
    private static readonly JudgedRequest Gate = new($"202 {Pass}") { Twice = $"202 {Pass} {Pass}", Calls = [Insert] };
    private static readonly JudgedRequest Job = new("202 +jobs:state=done") { Calls = [Enqueue, Finish] };

    private static TrialResult Lost => At(Trial("202"), Insert);

    [Fact]
    public void A_worker_that_ends_is_a_finding_beside_its_lost_job_and_keeps_its_name_in_baselines()
    {
        var verdict = Gate.Judge.Judge(Further(Lost, "202"))!;

        Assert.Equal("lost-write", Gate.VerdictOf(Then(Lost, "202")));
        Assert.Equal("Counter stops working if the database connection breaks", verdict.Title);
        Assert.Equal(["worker-ends Counter"], verdict.OtherCauses);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_end_of_a_worker_explains_its_lost_job_only_if_it_polls(bool polls)
    {
        TrialResult lost = Lost with { First = Lost.First with { Polls = polls ? [Insert.Name] : [] } };

        Assert.Equal(polls, FindingOf(Further(lost, "202")).Explains(FindingOf(Then(lost, "202"))));

        static RequestFinding FindingOf(TrialResult trial) => new(Gate.Judge.Expected.Plan, trial, Gate.Judge.Judge(trial)!);
    }

    [Theory]
    [InlineData("503")]
    [InlineData("0")]
    public void A_queue_that_fails_or_blocks_its_writers_has_ended_too(string answer) =>
        Assert.Equal("worker-ends", Gate.VerdictOf(Further(Lost, answer)));

    [Fact]
    public void A_refused_request_shows_nothing() => Assert.Equal("sound", Gate.VerdictOf(Further(Lost, "401")));

    [Fact]
    public void A_worker_may_back_off() => Assert.Equal("sound", Gate.VerdictOf(Further(Further(Lost, "202"), Gate.Once, Insert)));

    [Fact]
    public void A_batch_may_have_other_values() => Assert.Equal("sound", Gate.VerdictOf(Further(Lost, "202 +passages:gate=4", Insert)));

    [Fact]
    public void A_write_that_is_never_committed_does_not_count() =>
        Assert.Equal("worker-ends", Gate.VerdictOf(Further(Lost, "202", Insert)));

    [Fact]
    public void The_row_that_the_request_itself_inserts_does_not_count() =>
        Assert.Equal("worker-ends", Job.VerdictOf(Further(At(Trial(Job.Once), Finish), "202 +jobs:state=new", Enqueue)));

    [Fact]
    public void The_rows_of_the_trial_do_not_count_in_a_sequence()
    {
        Assert.Equal("worker-ends", Gate.VerdictOf(InSequence(Further(At(Trial(Gate.Once), Insert), Gate.Once))));
        Assert.Equal("sound", Gate.VerdictOf(InSequence(Further(At(Trial(Gate.Once), Insert), Gate.Twice!, Insert))));

        static TrialResult InSequence(TrialResult trial) =>
            trial with { Trial = trial.Trial with { FurtherRequest = FurtherRequest.InSequence } };
    }

    [Fact]
    public void A_poll_must_continue_even_if_no_request_needs_it()
    {
        JudgedRequest request = Gate with { Polls = [Poll.Name] };

        Assert.Equal("worker-ends", request.VerdictOf(Further(At(Trial(Gate.Once), Poll), Gate.Once, Insert)));
        Assert.Equal("sound", request.VerdictOf(Further(At(Trial(Gate.Once), Poll), Gate.Once, Insert, Poll)));
    }

    [Fact]
    public void A_worker_without_a_compared_effect_must_repeat_its_call()
    {
        ObservedCall fill = OfWorker("SET price");
        JudgedRequest request = new("202") { Calls = [fill] };

        Assert.Equal("worker-ends", request.VerdictOf(Further(At(Trial("202"), fill), "202")));
        Assert.Equal("sound", request.VerdictOf(Further(At(Trial("202"), fill), "202", fill)));
    }

    [Fact]
    public void The_references_decide_how_the_further_request_is_sent()
    {
        JudgedRequest deduplicated = new(Gate.Once) { Again = "202", Twice = "202" };

        Assert.Equal(FurtherRequest.InSequence, ChoiceOf(Gate));
        Assert.Equal(FurtherRequest.AfterRestore, ChoiceOf(Gate with { Twice = Gate.Once }));
        Assert.Equal(FurtherRequest.AfterRestore, ChoiceOf(Gate with { Twice = $"409 {Pass}" }));
        Assert.Equal(FurtherRequest.None, ChoiceOf(deduplicated));

        static FurtherRequest ChoiceOf(JudgedRequest request) => new UsualWork(request.Judge.Expected).ChooseRequestAfter(Lost);
    }

    [Fact]
    public void A_call_that_the_second_request_of_a_sequence_never_causes_is_expected_only_after_a_restore()
    {
        ObservedCall fill = OfWorker("SET price");
        JudgedRequest request = new("202") { Twice = "202", Calls = [fill] };

        Assert.Equal(FurtherRequest.InSequence, ChoiceOf(request));
        Assert.Equal(FurtherRequest.AfterRestore, ChoiceOf(request with { CallsOfSecond = [] }));
        Assert.Equal(FurtherRequest.InSequence, ChoiceOf(request with { CallsOfSecond = [], Polls = [fill.Name] }));

        FurtherRequest ChoiceOf(JudgedRequest one) => new UsualWork(one.Judge.Expected).ChooseRequestAfter(At(Trial("202"), fill));
    }

    [Fact]
    public void A_recording_keeps_the_further_request()
    {
        RequestTrial trial = Further(Lost, "202").Trial;

        Assert.Equal(trial, JsonSerializer.Deserialize<RequestTrial>(JsonSerializer.Serialize(trial)));
    }

    [Fact]
    public void An_exception_of_every_execution_is_reported_by_one_trial_and_hides_no_other_rule()
    {
        JudgedRequest request = Gate with { LateErrors = [Disposed] };

        Assert.Equal("late-use", request.VerdictOf(Late(Trial(Gate.Once, kind: new SlowTaskTrial()), Disposed)));
        Assert.Equal("lost-write", request.VerdictOf(Then(Late(Lost, Disposed), "202")));
    }

    [Fact]
    public void A_null_reference_counts_if_only_a_delay_has_caused_it()
    {
        RequestError error = new([], "Send", "null") { IsUnrelated = true };
        TrialResult slow = Late(Trial(Gate.Once, kind: new SlowTaskTrial()), error);

        Assert.Equal("late-use", Gate.VerdictOf(slow));
        Assert.Equal("sound", (Gate with { LateErrors = [error] }).VerdictOf(slow));
    }

    [Fact]
    public void What_a_stopping_host_disposes_is_no_late_use() =>
        Assert.Equal("sound", Gate.VerdictOf(Late(Trial(Gate.Once, kind: new RestartTrial()), Disposed)));

    private static ObservedCall OfWorker(string name) =>
        Call(name, owner: CallOwners.Background) with { Worker = "Gates.Counter.RunAsync", Answer = "1" };
}
