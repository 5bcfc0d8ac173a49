using SimGraph.Coyote.Platform;
using SimGraph.Coyote.Tests.Harness;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using Xunit;

namespace SimGraph.Coyote.Tests.Scenarios;

/// <summary>
/// A scope is stopped concurrently with its other operations. A task that it forgets shows up as a wrong count, and a wait that never ends
/// as a deadlock.
/// </summary>
public sealed class TaskScopeScenarios
{
    private const int Schedules = 300;

    [Fact]
    public void A_scope_stopped_while_it_spawns() => CoyoteTest.Run(async _ =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        int started = 0;
        int ended = 0;
        Task spawner = Task.Run(() => Spawn(scope, 3, () => Interlocked.Increment(ref ended), ref started));
        await scope.StopAsync();
        int endedAtStop = Volatile.Read(ref ended);
        await spawner;
        Assert.True(
            endedAtStop == Volatile.Read(ref started), $"{started} tasks were started, {endedAtStop} had ended when the stop returned");
        Assert.Empty(scope.SnapshotAlive());
    }, Sample.Of("scope stopped while it spawns", Schedules));

    [Fact]
    public void A_completed_task_is_not_alive() => CoyoteTest.Run(async _ =>
    {
        await using var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        await scope.Run("work", static _ => Task.CompletedTask).Completion;
        Assert.Empty(scope.SnapshotAlive());
    }, Sample.Of("completed task", Schedules));

    [Fact, Slow]
    public void A_scope_stopped_by_two_tasks_while_it_spawns() => CoyoteTest.Run(async _ =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        int started = 0;
        int ended = 0;
        Task spawner = Task.Run(() => Spawn(scope, 2, () => Interlocked.Increment(ref ended), ref started));
        async Task<int> StopAsync()
        {
            await scope.StopAsync();
            return Volatile.Read(ref ended);
        }

        Task<int>[] stops = [Task.Run(StopAsync), Task.Run(StopAsync)];
        int[] endedAtStop = await Task.WhenAll(stops);
        await spawner;
        Assert.All(endedAtStop, count => Assert.Equal(started, count));
    }, Sample.Of("scope stopped twice", Schedules));

    [Fact, Slow]
    public void A_task_that_starts_tasks_is_stopped() => CoyoteTest.Run(async _ =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        int started = 0;
        int ended = 0;
        ScopedTask spawner = scope.Run("spawn", async _ =>
        {
            await Task.Yield();
            Spawn(scope, 3, () => Interlocked.Increment(ref ended), ref started);
        });
        await Task.Yield();
        await scope.StopAsync();
        Assert.Equal(started, ended);
        Assert.True(spawner.Completion.IsCompleted);
    }, Sample.Of("task that starts tasks", Schedules));

    [Fact, Slow]
    public void A_child_and_its_owner_stop_concurrently() => CoyoteTest.Run(async platform =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        TaskScope child = scope.CreateChild("child");
        TaskScope grandchild = child.CreateChild("grandchild");
        int ended = 0;
        async Task WorkAsync(CancellationToken stopping)
        {
            await stopping.WhenCancelledAsync(out _);
            Interlocked.Increment(ref ended);
        }

        child.Run("work", WorkAsync);
        grandchild.Run("work", WorkAsync);
        Task childStop = Task.Run(async () =>
        {
            await child.StopAsync();
            Assert.Equal(2, Volatile.Read(ref ended));
        });
        await scope.StopAsync();
        Assert.Equal(2, Volatile.Read(ref ended));
        await childStop;
    }, Sample.Of("child and owner stop", Schedules));

    [Fact]
    public void A_child_is_created_and_used_while_its_owner_stops() => CoyoteTest.Run(async _ =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock()), "root");
        int started = 0;
        int ended = 0;
        Task user = Task.Run(() =>
        {
            try
            {
                Spawn(scope.CreateChild("child"), 2, () => Interlocked.Increment(ref ended), ref started);
            }
            catch (ScopeStoppedException)
            {
                // The owner stopped first.
            }
        });
        await scope.StopAsync();
        int endedAtStop = Volatile.Read(ref ended);
        await user;
        Assert.Equal(started, endedAtStop);
    }, Sample.Of("child created while owner stops", Schedules));

    [Fact, Slow]
    public void Sleeping_tasks_end_when_they_are_stopped() => CoyoteTest.Run(async platform =>
    {
        var clock = new CoyoteClock();
        var scope = new TaskScope(new CoyoteTaskHost(clock), "root");
        scope.Run("wait", stopping => clock.DelayAsync(TimeSpan.FromSeconds(1), stopping));
        scope.Run("wait", async stopping =>
        {
            using var deadline = Deadline.After(clock, TimeSpan.FromSeconds(2), stopping);
            await deadline.Token.WhenCancelledAsync(out _);
        });
        Task time = Task.Run(() => clock.FireNext(TimeSpan.FromSeconds(3)));
        await scope.StopAsync();
        await time;
        Assert.Equal(0, clock.PendingTimers);
    }, Sample.Of("delays stopped", Schedules));

    [Fact, Slow]
    public void A_stop_timeout_names_only_running_tasks() => CoyoteTest.Run(async _ =>
    {
        var clock = new CoyoteClock();
        var scope = new TaskScope(new CoyoteTaskHost(clock), "root");
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        ScopedTask stubborn = scope.Run("stubborn", _ => release.Task);
        Task time = Task.Run(() => clock.FireNext(TimeSpan.FromSeconds(1)));
        Task releaser = Task.Run(release.SetResult);
        try
        {
            await scope.StopAsync(TimeSpan.FromSeconds(1));
            Assert.True(stubborn.Completion.IsCompleted);
        }
        catch (StopTimeoutException exception)
        {
            Assert.Same(stubborn, Assert.Single(exception.Alive));
        }

        await releaser;
        await time;
        await scope.StopAsync();
        Assert.Equal(0, clock.PendingTimers);
    }, Sample.Of("stop limit reached", Schedules));

    [Fact]
    public void A_failure_during_a_stop_is_reported_before_the_stop_returns() => CoyoteTest.Run(async platform =>
    {
        var host = new CoyoteTaskHost(new CoyoteClock(), failuresExpected: true);
        var scope = new TaskScope(host, "root");
        TaskScope child = scope.CreateChild("child");
        child.Run("work", async stopping =>
        {
            await stopping.WhenCancelledAsync(out _);
            throw new InvalidDataException();
        });
        await scope.StopAsync();
        Assert.Equal(1, host.Failures);
        Assert.IsType<InvalidDataException>(scope.FirstFailure);
    }, Sample.Of("failure during stop", Schedules));

    private static void Spawn(TaskScope scope, int tasks, Action ended, ref int started)
    {
        try
        {
            for (int i = 0; i < tasks; i++)
            {
                scope.Run("work", async _ =>
                {
                    await Task.Yield();
                    ended();
                });
                Interlocked.Increment(ref started);
            }
        }
        catch (ScopeStoppedException)
        {
            // The stop came first; only the tasks started before it count.
        }
    }
}
