using Microsoft.Coyote.Random;
using SimGraph.Coyote.Platform;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>The building blocks of the runtime.</summary>
public sealed class RuntimeRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void Mailbox_delivers_what_it_accepted() => Race.Explore([typeof(Mailbox<>)], async () =>
    {
        var mailbox = new Mailbox<int>(capacity: 1);
        using var cancellation = new CancellationTokenSource();
        int accepted = 0;
        int received = 0;
        Task writer = Task.Run(async () =>
        {
            accepted += mailbox.TryPost(1) ? 1 : 0;
            Task<bool> posted = mailbox.PostAsync(2, cancellation.Token);
            cancellation.Cancel();
            accepted += await Race.CompletesAsync(posted) ? 1 : 0;
            mailbox.Close();
        });
        Task reader = Task.Run(async () =>
        {
            while (await mailbox.WaitToReceiveAsync(None))
            {
                received += mailbox.TryReceive(out _) ? 1 : 0;
            }
        });
        await Race.RepeatDuringAsync(reader, () => Assert.True(mailbox.IsClosed || mailbox.Count <= 1));
        await writer;
        Assert.Equal(accepted, received);
    });

    [Fact]
    public void AsyncLock_is_free_after_its_waiters_have_ended() => Race.Explore([typeof(AsyncLock)], async () =>
    {
        var turns = new AsyncLock();
        using var cancellation = new CancellationTokenSource();
        AsyncLock.Holder first = await turns.EnterAsync(None);
        async Task PassAsync(CancellationToken token) => (await turns.EnterAsync(token)).Dispose();
        Task cancelled = Race.CompletesAsync(PassAsync(cancellation.Token));
        await Race.RunTasksAsync(() => Race.RunAsync(first.Dispose, cancellation.Cancel), () => PassAsync(None));
        await cancelled;
        Assert.True(PassAsync(None).IsCompletedSuccessfully);
    });

    [Fact]
    public void EndSignal_wakes_every_waiter() => Race.Explore([typeof(EndSignal), typeof(AsyncSignal)], async () =>
    {
        var ended = new EndSignal();
        var begun = new AsyncSignal();
        async Task WaitAsync()
        {
            begun.Set();
            Assert.True(await ended.WaitAsync(new CoyoteClock(), TimeSpan.FromHours(1)));
        }

        await Race.RunTasksAsync(WaitAsync, WaitAsync, async () =>
        {
            await begun.WaitAsync(None);
            ended.Set();
        });
    });

    [Fact]
    public void TaskScope_is_inspected_while_tasks_and_children_end() => Race.Explore([typeof(TaskScope)], async () =>
    {
        var scope = new TaskScope(new CoyoteTaskHost(new CoyoteClock(), failuresExpected: true), "test");
        async Task UseAsync()
        {
            scope.Run("fails", static _ => throw new InvalidOperationException());
            await scope.CreateChild("child").StopAsync();
        }

        Task work = Task.Run(async () =>
        {
            await Race.RunTasksAsync(UseAsync, UseAsync);
            await Race.RunTasksAsync(scope.StopAsync, scope.StopAsync);
        });
        await Race.RepeatDuringAsync(work, () =>
        {
            Assert.InRange(scope.SnapshotAlive().Count, 0, 2);
            Assert.True(scope.FirstFailure is null or InvalidOperationException);
        });
        Assert.Empty(scope.SnapshotAlive());
    });

    [Fact]
    public void ConnectionRace_keeps_one_connection() => Race.Explore([typeof(ConnectionRace)], async () =>
    {
        var clock = new CoyoteClock();
        var answers = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        string lastBegun = Generator.Create().NextBoolean() ? "up1" : "up2";
        int open = 0;
        async ValueTask<IConnection> ConnectAsync(string host, CancellationToken token)
        {
            if (host == lastBegun)
            {
                answers.SetResult();
            }

            await answers.Task;
            await Task.Yield();
            if (host.StartsWith("down", StringComparison.Ordinal))
            {
                throw new NetworkException(NetworkError.Refused, host);
            }

            Interlocked.Increment(ref open);
            return CoyoteConnection.CreatePair(SelfAddress, PeerAddress, _ => Interlocked.Decrement(ref open)).Near;
        }

        Task race = Task.Run(async () => await ConnectionRace.ConnectAsync(new FourHosts(), clock, PeerAddress, ConnectAsync, None));
        await Race.RepeatDuringAsync(race, () => clock.FireNext(TimeSpan.FromSeconds(1)));
        Assert.Equal(1, open);
    });

    private sealed class FourHosts : INameResolver
    {
        public ValueTask<IReadOnlyList<string>> ResolveAsync(string name, CancellationToken cancellationToken) =>
            ValueTask.FromResult<IReadOnlyList<string>>(["down1", "down2", "up1", "up2"]);
    }
}
