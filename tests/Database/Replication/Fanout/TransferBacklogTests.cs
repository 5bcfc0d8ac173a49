using SimGraph.Replication.Fanout.Publishing;
using SimGraph.Storage.Log;
using Xunit;

namespace SimGraph.Tests.Replication.Fanout;

public sealed class TransferBacklogTests
{
    private const int PayloadBytes = 10;

    private readonly TransferBacklog _backlog = new(bytesMax: 3 * (PayloadBytes + TransferBacklog.EntryOverheadBytes));

    [Fact]
    public void Entries_are_kept_only_from_the_beginning_to_the_end()
    {
        Add(1);
        _backlog.Begin();
        Add(2, 3);
        Assert.Empty(Read(1));
        Assert.Equal([2UL, 3], Read(2));
        Assert.Equal([2UL], Read(2, bytesMax: 1));
        _backlog.End();
        Assert.Empty(Read(2));
    }

    [Fact]
    public void Older_entries_are_dropped_at_the_limit_and_after_a_gap()
    {
        _backlog.Begin();
        Add(1, 2, 3, 4);
        Assert.Empty(Read(1));
        Assert.Equal([2UL, 3, 4], Read(2));
        Add(8, 9, 10);
        Assert.Empty(Read(4));
        Assert.Equal([8UL, 9, 10], Read(8));
    }

    private void Add(params ulong[] indexes) =>
        Array.ForEach(indexes, index => _backlog.Add(new LogEntry(index, 1, LogEntryKind.Command, new byte[PayloadBytes])));

    private ulong[] Read(ulong from, int bytesMax = 100) => [.. _backlog.Read(from, bytesMax).Select(static entry => entry.Index)];
}
