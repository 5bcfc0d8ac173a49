using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Tests.Conformance;

public abstract partial class TaskScopeConformance
{
    [Fact]
    public void Stopping_a_scope_stops_all_scopes_below_it() => RunOnHost(async host =>
    {
        var scope = new TaskScope(host, "root");
        TaskScope child = scope.CreateChild("child");
        TaskScope grandchild = child.CreateChild("grandchild");
        int ended = 0;
        foreach (TaskScope owner in (TaskScope[])[scope, child, grandchild])
        {
            owner.Run("work", async stopping =>
            {
                await stopping.WhenCancelledAsync(out _);
                await Task.Yield();
                Interlocked.Increment(ref ended);
            });
        }

        await scope.StopAsync();
        Assert.Equal(3, ended);
        Assert.True(grandchild.Stopping.IsCancellationRequested);
        Assert.Throws<ScopeStoppedException>(() => grandchild.Run("late", _ => Task.CompletedTask));
        await grandchild.StopAsync();
        await child.StopAsync();
    });

    [Fact]
    public void Stopping_a_child_leaves_its_owner_and_siblings_running() => RunOnHost(async host =>
    {
        await using var scope = new TaskScope(host, "root");
        TaskScope child = scope.CreateChild("child");
        TaskScope sibling = scope.CreateChild("sibling");
        ScopedTask stopped = child.Run("work", stopping => host.Clock.DelayAsync(TimeSpan.FromHours(1), stopping));
        ScopedTask running = sibling.Run("work", stopping => host.Clock.DelayAsync(TimeSpan.FromHours(1), stopping));
        await child.StopAsync();
        Assert.True(stopped.Completion.IsCompleted);
        Assert.False(running.Completion.IsCompleted);
        Assert.False(scope.Stopping.IsCancellationRequested);
        Assert.Equal([running], scope.SnapshotAlive());
        await scope.CreateChild("child").Run("work", _ => Task.CompletedTask).Completion;
    });

    [Fact]
    public void Owner_and_child_may_stop_at_the_same_time() => RunOnHost(async host =>
    {
        for (int round = 0; round < 50; round++)
        {
            var scope = new TaskScope(host, "root");
            TaskScope child = scope.CreateChild("child");
            var stoppers = new TaskScope(host, "stoppers");
            int ended = 0;
            child.Run("work", async stopping =>
            {
                await stopping.WhenCancelledAsync(out _);
                Interlocked.Increment(ref ended);
            });
            ScopedTask first = stoppers.Run("child", _ => child.StopAsync());
            ScopedTask second = stoppers.Run("owner", _ => scope.StopAsync());
            await first.Completion;
            await second.Completion;
            Assert.Equal(1, ended);
            await stoppers.StopAsync();
        }

        Assert.Empty(host.Failures);
    });
}
