using Microsoft.Coyote.Runtime;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Coyote.Platform;
using SimGraph.Replication.Backup.Serving;
using SimGraph.Replication.Node;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime.Probes;
using SimGraph.Storage.Lsm;
using Xunit;
using static SimGraph.CoyoteMemory.Tests.Races.NodeFixture;

namespace SimGraph.CoyoteMemory.Tests.Races;

/// <summary>Work on the state machine that continues concurrently with the event loop.</summary>
public sealed class StateRaces
{
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public void StateWorker_applies_each_entry_once() => Race.Explore([typeof(StateWorker)], async () =>
    {
        const ulong Entries = 4;
        var node = new NodeFixture();
        await node.OpenMachineAsync();
        var slow = new SlowState();
        ReplicaParts parts = node.CreateParts() with { Probes = slow, Clock = slow };
        var worker = new StateWorker(parts, new PendingWrites(new PendingAcknowledgements(parts)));
        for (ulong index = 2; index <= Entries; index += 2)
        {
            worker.Add([Entry(index - 1)]);
            worker.Run(None);
            Assert.False(worker.HasApplied(index));
            Assert.InRange(worker.Applied.Position.Index, 0ul, index - 1);
            worker.Add(new StateWork(Entry(index), null));
        }

        while (worker.IsBusy || !worker.HasApplied(Entries))
        {
            worker.Run(None);
            Assert.False(worker.HasApplied(worker.Applied.Position.Index + Entries + 1));
            SchedulingPoint.Yield();
        }

        await worker.EndAsync();
        Assert.Equal(Entries, parts.Machine.AppliedIndex);
        await node.StopAsync();
    });

    [Fact]
    public void QueryRunner_answers_each_query_once() => Race.Explore([typeof(QueryRunner), typeof(ReplicatedStateMachine)], async () =>
    {
        var node = new NodeFixture();
        var queries = new QueryRunner(await node.OpenMachineAsync(), node.Inbox);
        WaitingClient client = await WaitingClient.CreateAsync(requests: 3);
        queries.Add(new PendingRead(client.Link, 1, new byte[1], null));

        // These queries need no disk, so the second thread takes the part of an operation that continues after a read.
        Task operation = Task.Run(() => queries.Run(None));
        for (ulong request = 2; request <= 3; request++)
        {
            queries.Add(new PendingRead(client.Link, request, new byte[1], null));
            queries.Run(None);
        }

        await Race.RepeatDuringAsync(operation, () => Assert.InRange(queries.Open.Count, 0, 1));
        await queries.EndAsync();
        Assert.Equal((0, 0L), queries.Open);
        await client.AssertAnsweredAsync(requests: 3);
        await node.StopAsync();
    });

    [Fact]
    public void StateFlusher_hands_over_its_result() => Race.Explore([typeof(StateFlusher)], async () =>
    {
        var node = new NodeFixture();
        var flusher = new StateFlusher(await node.OpenMachineAsync(), node.Scope, node.Inbox, bytesMax: 1, NullLogger.Instance);
        flusher.Begin(default);
        while (flusher.TakeFlushed() is null)
        {
            Assert.True(flusher.IsBusy);
            SchedulingPoint.Yield();
        }

        await node.StopAsync();
    });

    [Fact]
    public void AnsweredInspection_leaks_no_state_when_it_is_abandoned() => Race.Explore([typeof(AnsweredInspection<>)], async () =>
    {
        var node = new NodeFixture();
        ReplicatedStateMachine machine = await node.OpenMachineAsync();
        using var cancellation = new CancellationTokenSource();
        var inspection = new FreezeInspection(reader: 1);
        Task<FreezeResult> answer = inspection.WaitAsync(cancellation.Token);
        await Race.RunAsync(() => inspection.InspectState(machine), cancellation.Cancel, inspection.Refuse);
        try
        {
            (await answer).State?.Dispose();
        }
        catch (OperationCanceledException)
        {
            // The cancellation came first.
        }

        await node.StopAsync();
    });

    [Fact]
    public void SessionTable_is_queried_while_sessions_change() => Race.Explore([typeof(SessionTable), typeof(ClientSession)], async () =>
    {
        var sessions = new SessionTable(sessionsMax: 1);
        Task worker = Task.Run(() =>
        {
            var batch = new WriteBatch();
            sessions.Open(1, batch);
            sessions.Record(sessions.Find(1)!, index: 2, request: 1, new byte[1], batch);
            Assert.True(sessions.Open(3, batch));
        });
        await Race.RepeatDuringAsync(worker, () => Assert.False(sessions.Expects(session: 1, request: 0)));
        Assert.True(sessions.Expects(session: 3, request: 1));
    });

    /// <summary>Makes the worker begin with a delay, which another thread ends at once.</summary>
    private sealed class SlowState : TimeProvider, IProbes
    {
        private readonly CoyoteClock _clock = new();

        public override long TimestampFrequency => _clock.TimestampFrequency;

        public override long GetTimestamp() => _clock.GetTimestamp();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            ITimer timer = _clock.CreateTimer(callback, state, dueTime, period);

            // The worker arms the timer, and waits for it.
            _ = Task.Run(() =>
            {
                while (!_clock.FireNext(TimeSpan.FromMinutes(1)))
                {
                    SchedulingPoint.Yield();
                }
            });
            return timer;
        }

        public bool Buggify(string site) => site == "repl.slow-state";

        public void Always(bool condition, string name) => Assert.True(condition, name);

        public void Unreachable(string name) => Assert.Fail(name);

        public void Sometimes(bool condition, string name)
        {
        }

        public void Reachable(string name)
        {
        }
    }
}
