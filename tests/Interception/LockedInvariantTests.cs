using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>Two threads move money between two accounts, and block between the two halves of each transfer.</summary>
public sealed class LockedInvariantTests
{
    private readonly object _monitor = new();
    private readonly Lock _lock = new();
    private int _checking = 100;
    private int _savings;

    public static TheoryData<string> Locks => ["monitor", "lock", "reader-writer"];

    [Theory]
    [MemberData(nameof(Locks))]
    public void A_half_done_update_under_a_lock_is_not_judged(string kind)
    {
        using var shared = new ReaderWriterLockSlim();
        void Transfer() => With(kind, shared, () => Move(arrives: 1));
        void StateBoth(World world)
        {
            world.AddInvariant("no money is lost", IsBalanced);
            world.AddInvariant("not under the lock either", () => With(kind, shared, () => Assert.True(IsBalanced())));
        }

        for (ulong seed = 1; seed <= 5; seed++)
        {
            RunResult result = Play(StateBoth, Transfer, seed);

            Assert.Null(result.Violation);
            Assert.Equal(Play(static _ => { }, Transfer, seed).Hash, result.Hash);
        }
    }

    [Fact]
    public void A_wrong_update_under_a_lock_is_found_although_its_thread_goes_on_to_block_elsewhere() => Assert.Equal(
        "invariant.balanced", Play(StateBalance, () => With("lock", null, () => Move(arrives: 0))).Violation?.Name);

    [Fact]
    public void A_half_done_update_without_a_lock_is_found_where_its_thread_blocks()
    {
        Violation? violation = Play(StateBalance, () => Move(arrives: 1)).Violation;

        Assert.Equal(("invariant.balanced", 99), (violation?.Name, _checking));
    }

    [Fact]
    public void A_lock_that_is_held_for_good_hides_nothing()
    {
        RunResult result = Runs.Of(async (world, _) =>
        {
            StateBalance(world);
            world.AddMachine("holder", new()).Boot((_, stop) => Task.Run(() => With("lock", null, () => Thread.Sleep(60_000)), stop));
            await Task.Delay(1000);
            _checking--;
            await Task.Delay(1000);
        });

        Assert.Equal("invariant.balanced", result.Violation?.Name);
    }

    [Fact]
    public void The_half_done_update_of_a_crashed_process_is_not_judged() => Runs.Passing(async (world, _) =>
    {
        StateBalance(world);
        Machine bank = world.AddMachine("bank", new());
        bank.Boot((_, stop) => Task.Run(() => With("monitor", null, () => Move(arrives: 1)), stop));
        await Task.Delay(50);
        bank.Crash();
        await Task.Delay(1000);
        Assert.False(IsBalanced());
    });

    [Fact]
    public void A_half_done_update_that_survives_a_restart_fails() => Assert.Equal("invariant.balanced", Runs.Of(async (world, _) =>
    {
        StateBalance(world);
        Machine bank = world.AddMachine("bank", new());
        bank.Boot((_, stop) => Task.Run(() => With("monitor", null, () => Move(arrives: 1)), stop));
        await Task.Delay(50);
        bank.Crash();
        await bank.Boot(static (_, _) => Task.CompletedTask).Exited;
    }).Violation?.Name);

    private static RunResult Play(Action<World> state, Action transfer, ulong seed = 1) => Runs.Of(
        async (world, _) =>
        {
            state(world);
            await world.AddMachine("bank", new()).Boot((_, stop) => Task.WhenAll(Task.Run(Repeat, stop), Task.Run(Repeat, stop))).Exited;

            void Repeat()
            {
                for (int left = 3; left > 0; left--)
                {
                    transfer();
                    Thread.Sleep(30);
                }
            }
        },
        seed);

    private bool IsBalanced() => _checking + _savings == 100;

    private void StateBalance(World world) => world.AddInvariant("balanced", IsBalanced);

    private void Move(int arrives)
    {
        Interlocked.Decrement(ref _checking);
        Thread.Sleep(100);
        Interlocked.Add(ref _savings, arrives);
    }

    private void With(string kind, ReaderWriterLockSlim? shared, Action action)
    {
        if (kind == "monitor")
        {
            lock (_monitor)
            {
                action();
            }
        }
        else if (kind == "lock")
        {
            lock (_lock)
            {
                action();
            }
        }
        else
        {
            shared!.EnterWriteLock();
            try
            {
                action();
            }
            finally
            {
                shared.ExitWriteLock();
            }
        }
    }
}
