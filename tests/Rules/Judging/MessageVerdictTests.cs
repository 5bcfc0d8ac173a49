using SimGraph.Rules.Calls;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Effects;
using SimGraph.Rules.Outcomes;
using SimGraph.Rules.Planning;
using SimGraph.Rules.Search.Jobs;
using SimGraph.Rules.Trials;
using Xunit;
using static SimGraph.Tests.Rules.Judging.JudgedRequest;

namespace SimGraph.Tests.Rules.Judging;

public sealed class MessageVerdictTests
{
    private const string Order = "+orders:total=5", Whole = $"{Order} @paid stock#1:items=9>8";

    private static readonly ObservedCall Publish = Call("publish paid", ServerRole.Broker) with { Effect = "publish paid" };
    private static readonly ObservedCall Deliver = Call("deliver paid", ServerRole.Broker, CallOwners.Background) with { Writes = false };
    private static readonly ObservedCall Consume = Call("UPDATE stock", ServerRole.Database, CallOwners.Background);

    private static JudgedRequest Request =>
        new($"200 {Whole}") { Twice = $"200 {Order} {Order} @paid @paid stock#1:items=9>7", Calls = [Publish, Deliver, Consume] };

    [Theory]
    [InlineData("lost-write", $"200 {Order}", null)]
    [InlineData("lost-write? later-completion", $"200 {Order} +outbox", null)]
    [InlineData("partial-write", $"500 {Order}", $"200 {Order} {Whole}")]
    [InlineData("partial-write? client-repeats", "500 @paid", $"200 {Whole}")]
    [InlineData("sound", $"500 {Whole}", null)]
    public void A_commit_and_its_message_belong_together(string verdict, string first, string? retry) =>
        Assert.Equal(verdict, Request.VerdictOf(At(Trial(first, retry), Publish)));

    [Theory]
    [InlineData("sound", $"200 {Whole}", true)]
    [InlineData("sound", $"200 {Whole} inbox#1:receive_count=1>2", true)]
    [InlineData("duplicate-delivery", $"200 {Order} @paid stock#1:items=9>7", true)]
    [InlineData("duplicate-delivery", $"200 {Order} @paid", true)]
    [InlineData("duplicate-delivery", $"200 {Order} @paid stock#1:items=9>7", false)]
    [InlineData("duplicate-row", $"200 {Order} {Order} @paid @paid stock#1:items=9>7", false)]
    public void A_second_delivery_changes_nothing(string verdict, string first, bool isInjected)
    {
        TrialResult trial = isInjected ? At(Trial(first, kind: new RedeliveryTrial()), Deliver) : At(Trial(first), Publish);

        Assert.Equal(verdict, Request.VerdictOf(Followed(trial, Deliver, Deliver)));
    }

    [Fact]
    public void A_redelivery_is_tried_before_any_failed_call()
    {
        Assert.IsType<RedeliveryTrial>(TrialKinds.All.First(static kind => kind is RedeliveryTrial or CallFailureTrial));
        Assert.Equal(Pass.First, PassOf(At(Trial($"200 {Whole}", kind: new RedeliveryTrial()), Deliver)));
        Assert.Equal(Pass.Second, PassOf(At(Trial($"200 {Whole}"), Consume)));

        static Pass PassOf(TrialResult result) => PlannedTrial.Of(result.Trial, result.First).Pass;
    }

    [Fact]
    public void A_batch_counts_only_if_the_consumer_has_made_the_same_writes()
    {
        const string Assignment = "UPDATE stock SET items = 8", Decrement = "UPDATE stock SET items = items - 1";
        var batch = BatchResult.Of(ReportWith(Assignment), cleared: []);

        Assert.True(batch.AppliesTo(ReportWith(Assignment)));
        Assert.False(batch.AppliesTo(ReportWith(Decrement)));

        static ScreenReport ReportWith(string write) =>
            new() { References = [Followed(Trial($"200 {Whole}"), Publish, Deliver, Call(write, owner: CallOwners.Background))] };
    }

    [Fact]
    public void An_outbox_keeps_a_message_until_it_is_confirmed()
    {
        ObservedCall relay = Publish with { Owner = CallOwners.Background }, delete = Consume with { Name = "DELETE FROM outbox" };
        JudgedRequest request = Request with { Calls = [relay, delete, Deliver, Consume] };

        Assert.Equal("lost-write", request.VerdictOf(Followed(At(Trial($"200 {Order}"), relay), delete)));
        Assert.Equal("lost-write? later-completion", request.VerdictOf(At(Trial($"200 {Order} +outbox"), relay)));
    }

    private static TrialResult Followed(TrialResult trial, params ObservedCall[] calls) =>
        trial with { First = trial.First with { Calls = [.. trial.First.Calls, .. calls] } };
}
