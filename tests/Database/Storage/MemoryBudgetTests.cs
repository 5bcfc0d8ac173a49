using SimGraph.Storage.Budgets;
using Xunit;

namespace SimGraph.Tests.Storage;

public sealed class MemoryBudgetTests
{
    private readonly MemoryBudget _budget = new(8000);

    [Fact]
    public void The_largest_lease_leaves_room_for_small_ones()
    {
        using MemoryLease large = _budget.Open(), medium = _budget.Open(), small = _budget.Open();
        large.Reserve(_budget.LeaseBytesMax);

        Assert.False(Assert.Throws<MemoryRefusedException>(() => large.Reserve(1)).IsTemporary);
        Assert.True(Assert.Throws<MemoryRefusedException>(() => medium.Reserve(500)).IsTemporary);
        Assert.True(small.TryReserve(100));
        Assert.Equal(7100, _budget.Used);
    }

    [Fact]
    public async Task A_waiter_continues_when_another_lease_ends()
    {
        using MemoryLease waiter = _budget.Open();
        Task waiting;
        using (MemoryLease first = _budget.Open())
        {
            first.Reserve(5000);
            waiting = waiter.ReserveAsync(5000, TestContext.Current.CancellationToken);
            first.Release(1000);
            Assert.False(waiting.IsCompleted);
        }

        await waiting;
        Assert.Equal(5000, _budget.Used);
    }

    [Fact]
    public void A_task_that_outlives_its_lease_changes_nothing()
    {
        MemoryLease lease = _budget.Open();
        lease.Reserve(100);
        lease.Dispose();

        lease.Release(100);
        lease.Reserve(200);

        Assert.Equal(0, _budget.Used);
    }
}
