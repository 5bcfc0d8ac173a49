using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Stops.Evidence;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

/// <summary>Judges new hosts, caches, and the hour after a trial.</summary>
public sealed class LaterVerdictTests
{
    private static readonly JudgedRequest Job = new("200 +jobs:state=done")
    {
        Calls = [Call("INSERT INTO jobs"), Call("UPDATE jobs", owner: CallOwners.Background)],
    };

    [Theory]
    [InlineData("lost-work", "new", null)]
    [InlineData("lost-work? test-double", "new", "IClock")]
    [InlineData("lost-work? valid-alternative", "failed", null)]
    [InlineData("sound", "done", null)]
    public void Work_is_lost_only_if_time_has_passed_in_vain(string verdict, string state, string? frozen)
    {
        TrialResult restart = Then(Trial("200 +jobs:state=new +nodes:n=2", kind: new RestartTrial()), $"200 +jobs:state={state}");

        Assert.Equal(verdict, Job.VerdictOf(restart with { FrozenClock = frozen }));
    }

    [Theory]
    [InlineData("sound", "200 +bills:sum=20")]
    [InlineData("lost-work", "200")]
    [InlineData("lost-work", "200 +jobs:state=done")]
    public void Only_its_other_changes_show_that_a_job_was_done(string verdict, string later)
    {
        TrialResult restart = Then(Trial("200 +jobs:state=running", kind: new RestartTrial()), later);

        Assert.Equal(verdict, (Job with { Once = "200 +jobs:state=done +bills:sum=20" }).VerdictOf(restart));
    }

    [Fact]
    public void A_claim_that_refuses_every_retry_is_an_error_only_after_the_wait()
    {
        const string Refused = "409 +jobs:state=running";
        TrialResult crash = Trial("502 +jobs:state=running", Refused, new CrashTrial());

        Assert.True(Job.Judge.Judge(crash) is { IsError: false, MayRise: true });
        Assert.Equal("partial-write", Job.VerdictOf(Then(crash, Refused)));
    }

    [Fact]
    public void Work_that_only_a_crash_loses_is_a_warning() =>
        Assert.Equal("volatile-work? abrupt-end", Job.VerdictOf(Then(Trial("200", kind: new CrashTrial()), "200")));

    [Fact]
    public void The_queue_of_a_package_may_be_durable_outside_of_tests()
    {
        ObservedCall consumed = Job.Calls[1] with { Dispatcher = "Bus" };

        Assert.Equal("lost-work? test-double", (Job with { Calls = [consumed] }).VerdictOf(Trial("200", kind: new RestartTrial())));
    }

    [Theory]
    [InlineData("no-recovery", "409")]
    [InlineData("sound", "200 +jobs:state=done")]
    public void The_lock_of_a_crashed_request_must_expire(string verdict, string later) =>
        Assert.Equal(verdict, Job.VerdictOf(Then(Trial("502", "409", new CrashTrial()), later)));

    [Theory]
    [InlineData("unclean-stop", false)]
    [InlineData("unclean-stop? abrupt-end", true)]
    public void A_restart_has_the_rank_that_the_judge_of_stops_gives_it(string verdict, bool isOwnerUncertain)
    {
        var stop = new StopEvidence(OwnerKind.Host, "Host.StopAsync") { Active = new("Job.Run"), IsOwnerUncertain = isOwnerUncertain };

        Assert.Equal(verdict, Job.VerdictOf(Trial(Job.Once, kind: new RestartTrial()) with { Stop = stop }));
    }

    [Theory]
    [InlineData("slow-call", true)]
    [InlineData("sound", false)]
    public void A_slow_call_may_time_out_but_not_collide(string verdict, bool collides)
    {
        TrialResult slow = Trial("500", Job.Once, new DelayTrial());
        var error = new RequestError([], "Save", "failed") { IsInvalidUse = collides };

        Assert.Equal(verdict, Job.VerdictOf(slow with { First = slow.First with { Errors = [error] } }));
    }

    [Theory]
    [InlineData("stale-read", "10", "10")]
    [InlineData("stale-read? cache-expires", "10", "12.0")]
    [InlineData("sound", "12", "12")]
    public void An_answer_is_stale_if_it_keeps_the_old_value(string verdict, string next, string later)
    {
        TrialResult read = Then(Trial("200 ~10", $"200 ~{next}"), $"200 ~{later}") with
        {
            Trial = new(new UndisturbedTrial()) { Partner = 0, FurtherRequest = FurtherRequest.RequestReads },
            Controls = [new(ControlKind.NewCaches, Trial("200 ~12.0").First)],
        };

        Assert.Equal(verdict, new JudgedRequest("200 ~10").VerdictOf(read));
    }
}
