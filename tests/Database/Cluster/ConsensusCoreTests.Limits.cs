using System.Collections.Immutable;
using SimGraph.Cluster.Consensus;
using SimGraph.Runtime;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Cluster;

public sealed partial class ConsensusCoreTests
{
    [Fact]
    public void The_window_bounds_appends_in_flight_and_acknowledgements_open_it()
    {
        ConsensusCore core = Leader(3, out CountingProbes probes);
        int sent = 0;
        for (int i = 0; i < 10; i++)
        {
            Assert.True(core.TryPropose(LogEntryKind.Command, new byte[1], out LogPosition _));
            sent += Run(core).Messages.Count(m => m.To == Two && m.Entries.Count > 0);
        }

        Assert.Equal(Options(3).InflightAppendsMax, sent);
        Assert.True(probes.Hits.ContainsKey("raft.appends-pipelined"));
        core.Step(From(Two, MessageKind.AppendResponse, core.Term) with { Previous = new LogPosition(3, 0) });
        Taken next = Run(core);
        Assert.Contains(next.Messages, m => m.To == Two && m.Entries.Count > 0);
    }

    [Fact]
    public void Large_appends_fill_the_window_sooner()
    {
        ConsensusCore core = Leader(3, out _);
        int sent = 0;
        for (int i = 0; i < 4; i++)
        {
            Assert.True(core.TryPropose(LogEntryKind.Command, new byte[256 * 1024], out LogPosition position));
            sent += Run(core).Messages.Count(m => m.To == Two && m.Entries.Count > 0);
            core.Step(From(Three, MessageKind.AppendResponse, core.Term) with { Previous = position });
        }

        Assert.Equal(2, sent);
        core.Step(From(Two, MessageKind.AppendResponse, core.Term) with { Previous = new LogPosition(2, 0) });
        Assert.Single(Run(core).Messages, m => m.To == Two && m.Entries.Count > 0);
    }

    [Fact]
    public void An_append_respects_its_limits_but_always_carries_an_entry()
    {
        ConsensusCore core = Leader(3, out CountingProbes _);
        foreach (int size in (int[])[10, 10, 200, 10])
        {
            Assert.True(core.TryPropose(LogEntryKind.Command, new byte[size], out LogPosition _));
        }

        // Limits of 64 bytes and 3 entries.
        Assert.Equal([2, 1, 1], Run(core).Messages.Where(m => m.To == Two).Select(m => m.Entries.Count));
    }

    [Fact]
    public void Proposals_and_reads_are_refused_at_their_limits_and_admitted_again()
    {
        ConsensusCore core = Leader(3, out CountingProbes _);
        int accepted = 0;
        while (accepted < 100 && core.TryPropose(LogEntryKind.Command, ReadOnlyMemory<byte>.Empty, out LogPosition _))
        {
            accepted++;
        }

        Assert.InRange(accepted, 5, 50);
        Run(core);
        core.Step(From(Two, MessageKind.AppendResponse, core.Term) with { Previous = new LogPosition(core.Last.Index, 0) });
        Assert.Equal(core.Last.Index, core.CommitIndex);
        Assert.True(core.TryPropose(LogEntryKind.Command, ReadOnlyMemory<byte>.Empty, out LogPosition _));

        ulong reads = 0;
        while (reads < 100 && core.TryRequestRead(reads))
        {
            reads++;
        }

        Assert.Equal((ulong)Options(3).PendingReadsMax, reads);
    }

    [Fact]
    public void A_core_that_is_never_drained_stays_bounded()
    {
        ConsensusCore core = Leader(3, out CountingProbes probes);
        for (int i = 0; i < 20_000; i++)
        {
            core.Tick();
            Answer(core, Two, 0);
        }

        Assert.True(probes.Hits.ContainsKey("raft.outbox-full"));
        Assert.InRange(Run(core).Messages.Length, 1, 10_000);
    }

    [Fact]
    public void Inconsistent_options_are_refused()
    {
        Options(3).Validate();
        foreach (ConsensusOptions options in (ConsensusOptions[])
            [
                Options(3) with { Self = new NodeId(4) },
                Options(3) with { Self = new NodeId(0) },
                Options(3) with { Members = new Membership([], [new Member(One, string.Empty)]) },
                Options(3) with { LeaseDriftBound = -0.1 },
                Options(3) with { LeaseDriftBound = double.NaN },
                Options(3) with { ElectionBackoffDoublingsMax = -1 },
                Options(3) with { HeartbeatTicks = 10 },
                Options(3) with { HeartbeatTicks = 0 },
                Options(3) with { AppendEntriesMax = 0 },
                Options(3) with { AppendBytesMax = 0 },
                Options(3) with { InflightAppendsMax = 0 },
                Options(3) with { UncommittedBytesMax = 0 },
                Options(3) with { PendingReadsMax = 0 },
            ])
        {
            Assert.Throws<ArgumentException>(options.Validate);
        }
    }

    [Fact]
    public void Uncommitted_bytes_may_reach_the_limit_but_not_exceed_it()
    {
        // An entry costs 48 bytes besides its payload.
        foreach ((int second, bool fits) in ((int, bool)[])[(204, true), (205, false)])
        {
            ConsensusCore core = Leader(3, out CountingProbes _);
            Assert.True(core.TryPropose(LogEntryKind.Command, new byte[700], out _));
            Assert.Equal(fits, core.TryPropose(LogEntryKind.Command, new byte[second], out _));
        }
    }
}
