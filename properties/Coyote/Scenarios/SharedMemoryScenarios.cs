using SimGraph.Coyote.Tests.Harness;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Concurrency;
using SimGraph.Storage.Lsm.Tables;
using SimGraph.Storage.Lsm.Tree;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>Components that several threads use without a lock, or with a lock on one side only.</summary>
public sealed class SharedMemoryScenarios
{
    private const int Schedules = 200;
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void Blocks_are_added_evicted_and_read_while_their_table_closes() => CoyoteTest.Run(async _ =>
    {
        const int Blocks = 6;
        var cache = new BlockCache(capacityBytes: 800);
        var blockCache = new TableBlockCache(cache, Blocks);
        TableBlock[] blocks = [.. Enumerable.Range(0, Blocks).Select(NewBlock)];
        Task[] users =
        [
            Task.Run(() => Add([0, 1, 2, 3, 4, 5])),
            Task.Run(() => Add([5, 4, 3, 2, 1, 0])),
            Task.Run(Read),
            Task.Run(blockCache.Close),
        ];
        await Task.WhenAll(users);
        Assert.All(blockCache.Places, Assert.Null);
        Assert.Equal(0, cache.Count);
        Assert.Equal(0, cache.Bytes);

        void Add(int[] order)
        {
            foreach (int index in order)
            {
                Assert.Same(blocks[index], blockCache.Add(index, blocks[index]));
                Assert.InRange(cache.Bytes, 0, cache.CapacityBytes);
            }
        }

        void Read()
        {
            for (int index = 0; index < Blocks; index++)
            {
                TableBlock? found = blockCache.Find(index);
                Assert.True(found is null || ReferenceEquals(found, blocks[index]), "a slot holds the wrong block");
            }
        }
    }, Sample.Of("block cache", Schedules));

    [Fact]
    public void A_gate_closes_after_the_last_exit() => CoyoteTest.Run(async _ =>
    {
        var gate = new OperationGate();
        int inside = 0;
        Task[] visitors = [Task.Run(Visit), Task.Run(Visit), Task.Run(Visit)];
        Task other = Task.Run(gate.CloseAsync);
        await gate.CloseAsync();
        Assert.Equal(0, Volatile.Read(ref inside));
        Assert.False(gate.TryEnter());
        await other;
        await Task.WhenAll(visitors);

        void Visit()
        {
            if (gate.TryEnter())
            {
                Interlocked.Increment(ref inside);
                Interlocked.Decrement(ref inside);
                gate.Exit();
            }
        }
    }, Sample.Of("operation gate", Schedules));

    [Fact]
    public void No_change_is_lost_between_a_check_and_the_wait() => CoyoteTest.Run(async _ =>
    {
        const int Changes = 3;
        var changes = new ChangeSignal();
        int state = 0;
        Task raiser = Task.Run(() =>
        {
            for (int i = 0; i < Changes; i++)
            {
                Interlocked.Increment(ref state);
                changes.Raise();
            }
        });
        Task[] waiters = [Task.Run(WaitAsync), Task.Run(WaitAsync)];
        await raiser;
        await Task.WhenAll(waiters);

        async Task WaitAsync()
        {
            while (true)
            {
                long seen = changes.Count;
                if (Volatile.Read(ref state) == Changes)
                {
                    return;
                }

                await changes.WaitBeyondAsync(seen, None);
            }
        }
    }, Sample.Of("change signal", Schedules));

    [Fact, Slow]
    public void A_tick_is_delivered_to_a_full_inbox() => CoyoteTest.Run(async platform =>
    {
        const int Ticks = 3;
        var inbox = new ReplicaInbox(capacity: 1);
        var taken = new AsyncSignal();
        Task ticker = Task.Run(async () =>
        {
            for (int i = 0; i < Ticks; i++)
            {
                inbox.PostTick();
                await taken.WaitAsync(None);
            }

            inbox.Close();
        });
        Task crowd = Task.Run(() =>
        {
            for (int i = 0; i < Ticks; i++)
            {
                inbox.TryPost(default);
            }
        });
        int ticks = 0;
        while (await inbox.WaitAsync(None))
        {
            while (inbox.TryReceive(out _))
            {
            }

            if (inbox.TakeTick())
            {
                ticks++;
                taken.Set();
            }
        }

        await ticker;
        await crowd;
        Assert.Equal(Ticks, ticks);
    }, Sample.Of("replica inbox ticks", Schedules));

    private static TableBlock NewBlock(int index) => new("t", index, [0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0], 0, 12);
}
