using SimGraph.Replication.Peers;
using SimGraph.Replication.StateMachine;
using Xunit;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Shares classes that have no lock. Neither race changes a result under Coyote, so only the watch can find them.</summary>
public sealed class AccessWatchTests
{
    [Fact]
    public void A_race_on_a_property_is_found() =>
        AssertFound(typeof(ClientSession), "ClientSession.set_LastRequest writes", () =>
        {
            var session = new ClientSession(1);
            return Race.RunAsync(() => session.LastRequest = 1, () => Assert.InRange(session.LastRequest, 0ul, 1ul));
        });

    [Fact]
    public void A_race_on_a_queue_is_found() =>
        AssertFound(typeof(SnapshotTransfer), "SnapshotTransfer.Note writes a Queue", () =>
        {
            var transfer = new SnapshotTransfer(message: null!, state: null!, id: 1, marksMax: 2);
            return Race.RunAsync(() => transfer.Note(SnapshotMark.Beginning), () => transfer.Note(SnapshotMark.Beginning));
        });

    private static void AssertFound(Type watched, string access, Func<Task> scenario) =>
        Assert.Contains(access, Race.Find([watched], scenario), StringComparison.Ordinal);
}
