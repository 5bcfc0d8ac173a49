using SimGraph.Cluster.Consensus;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Cluster;

/// <summary>The size of the in-memory log is bounded on leaders and followers, and both resume once the log is compacted.</summary>
public sealed class LogSpaceTests
{
    private const int BytesMax = 1000;
    private const int PayloadBytes = 300;
    private static readonly NodeId One = new(1);
    private static readonly NodeId Two = new(2);

    [Fact]
    public void A_leader_refuses_proposals_that_do_not_fit_until_the_log_is_compacted()
    {
        ConsensusCore core = Create(One);
        for (int ticks = 0; core.Role != ConsensusRole.Leader || core.CommitIndex == 0; ticks++)
        {
            Assert.True(ticks < 100, "a single node leads after some ticks");
            core.Tick();
            Run(core);
        }

        int taken = 0;
        while (core.TryPropose(LogEntryKind.Command, new byte[PayloadBytes], out _))
        {
            Run(core);
            taken++;
        }

        Assert.Equal(2, taken);
        Assert.InRange(core.LogBytes, 2 * PayloadBytes, BytesMax);
        Assert.True(core.IsLogCrowded);
        Assert.Equal(core.Last.Index, core.CommitIndex);
        core.CompactTo(core.Last);
        Assert.Equal((0, false), (core.LogBytes, core.IsLogCrowded));
        Assert.True(core.TryPropose(LogEntryKind.Command, new byte[PayloadBytes], out _));
    }

    [Fact]
    public void A_follower_takes_as_many_entries_as_fit_and_the_rest_once_its_log_is_compacted()
    {
        ConsensusCore core = Create(One, Two);
        Assert.Equal([1], Append(core, first: 1, count: 1, commit: 1));
        Assert.Equal([2], Append(core, first: 2, count: 3, commit: 1));
        Assert.Equal(2ul, core.Last.Index);
        Assert.InRange(core.LogBytes, 2 * PayloadBytes, BytesMax);

        // The follower does not respond if no entry fits, because a response would make the leader resend immediately.
        Assert.Empty(Append(core, first: 3, count: 2, commit: 2));
        Assert.Equal((2ul, 2ul, true), (core.Last.Index, core.CommitIndex, core.IsLogCrowded));
        core.CompactTo(new LogPosition(1, 1));
        Assert.Equal([3], Append(core, first: 3, count: 2, commit: 2));
        core.CompactTo(new LogPosition(2, 1));
        Assert.Equal([4], Append(core, first: 4, count: 1, commit: 4));
    }

    [Fact]
    public void A_follower_exceeds_the_limit_when_nothing_can_be_compacted()
    {
        ConsensusCore core = Create(One, Two);
        Assert.Equal([4], Append(core, first: 1, count: 4, commit: 0));
        Assert.True(core.LogBytes > BytesMax);
    }

    private static ConsensusCore Create(params NodeId[] voters) => new(
        new ConsensusOptions { Self = One, Members = Membership.OfVoters(voters), LogBytesMax = BytesMax },
        new ConsensusState { Entries = [] },
        new ScriptedJitter(0),
        new CountingProbes(() => false));

    /// <summary>Sends an append from the leader, node 2, and returns the indexes that the core acknowledges.</summary>
    private static ulong[] Append(ConsensusCore core, ulong first, int count, ulong commit)
    {
        core.Step(new ConsensusMessage
        {
            Kind = MessageKind.AppendRequest,
            From = Two,
            To = One,
            Term = 1,
            Previous = new LogPosition(first - 1, first == 1 ? 0ul : 1),
            Commit = commit,
            Entries =
                [.. Enumerable.Range(0, count)
                    .Select(i => new LogEntry(first + (ulong)i, 1, LogEntryKind.Command, new byte[PayloadBytes]))],
        });
        return Run(core);
    }

    private static ulong[] Run(ConsensusCore core)
    {
        var acknowledged = new List<ulong>();
        while (core.HasReady)
        {
            Ready ready = core.TakeReady();
            acknowledged.AddRange(
                ready.Messages.Where(static message => message.Kind == MessageKind.AppendResponse && !message.Rejected)
                    .Select(static message => message.Previous.Index));
            core.Advance(ready);
        }

        return [.. acknowledged];
    }
}
