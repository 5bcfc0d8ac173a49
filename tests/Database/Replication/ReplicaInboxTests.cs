using SimGraph.Replication.Node;
using Xunit;

namespace SimGraph.Tests.Replication;

public sealed class ReplicaInboxTests
{
    [Fact]
    public void Abandoning_refuses_each_queued_inspection_and_accepts_no_further_one()
    {
        var inbox = new ReplicaInbox(capacity: 8);
        Counting first = new(), last = new();
        Assert.True(inbox.TryPost(EventOf(first)));
        inbox.Wake();
        Assert.True(inbox.TryPost(EventOf(last)));

        inbox.Abandon();

        Assert.Equal((1, 1), (first.Refusals, last.Refusals));
        Assert.False(inbox.TryPost(EventOf(new Counting())));
    }

    private static ReplicaEvent EventOf(ReplicaInspection inspection) =>
        new() { Kind = ReplicaEventKind.Inspection, Inspection = inspection };

    private sealed class Counting : ReplicaInspection
    {
        public int Refusals { get; private set; }

        public override void Refuse() => Refusals++;
    }
}
