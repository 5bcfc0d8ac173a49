// One machine with a graph on its disk that is written continuously. Readers, submitters and subscribers use the building blocks of queries
// and abandon them in every possible way. The pool and the feed are stopped while in use, and at a random moment everything is stopped.
// After that, as after every earlier disposal and stop, no task may be alive.

using SimGraph.Properties.Storage.Graph;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Properties.Queries;

internal sealed class QueryRun(World world, IPlatform harness, QueryPlan plan)
{
    private const int SegmentBytes = 1 << 20;
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(5);
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public async Task RunAsync()
    {
        Machine machine = world.AddMachine("query", StrictMachines.Options);
        machine.Boot((platform, stop) => ServeAsync(platform, machine, stop));
        await _begun.Task;
        ChoiceSite when = world.Site("query.pause");
        TimeSpan left = plan.Time;
        for (int i = 0; i < plan.MachinePauses; i++)
        {
            TimeSpan before = left * (world.Choose(when, world.Harness, 100) / 200.0);
            await DelayAsync(before);
            left -= before;
            world.CountFault("machine.pause");
            machine.Pause();
            await DelayAsync(TimeSpan.FromMilliseconds(1 + world.Choose(when, world.Harness, 300)));
            machine.Resume();
        }

        await DelayAsync(left);
        world.Trace.Emit(TraceKind.Phase, null, text: "stop");
        await machine.StopAsync(StopTimeout);
    }

    private Task DelayAsync(TimeSpan delay) => harness.Clock.DelayAsync(delay, CancellationToken.None);

    private async Task ServeAsync(IPlatform platform, Machine host, CancellationToken stop)
    {
        await using var scope = new TaskScope(platform.Tasks, "store");
        LoggedGraph graph = await LoggedGraph.OpenAsync(platform, scope, new GraphPlan(plan.Tree, SegmentBytes, []), stop);
        var machine = new QueryMachine(world, platform, plan, graph);
        machine.Pools = new PoolHost(machine);
        machine.Feeds = new FeedHost(machine);
        var writer = new GraphWriter(machine);
        await writer.BeginAsync(stop);
        host.Disk.Faults = plan.Disk;
        var users = new TaskScope(platform.Tasks, "users");
        users.Run("writer", writer.RunAsync);
        users.Run("pool-host", machine.Pools.RunAsync);
        users.Run("feed-host", machine.Feeds.RunAsync);
        for (int i = 1; i <= plan.Readers; i++)
        {
            users.Run($"reader-{i}", new Reader(machine, $"reader-{i}").RunAsync);
        }

        for (int i = 1; i <= plan.Submitters; i++)
        {
            users.Run($"submitter-{i}", new Submitter(machine, $"submitter-{i}").RunAsync);
        }

        for (int i = 1; i <= plan.Subscribers; i++)
        {
            users.Run($"subscriber-{i}", new Subscriber(machine, $"subscriber-{i}").RunAsync);
        }

        _begun.TrySetResult();
        Task stopped = stop.WhenCancelledAsync(out CancellationTokenRegistration registration);
        await stopped;
        await registration.DisposeAsync();
        await StopAsync(machine, users, host);
    }

    /// <summary>
    /// Stops in one of three orders: users first once they have finished, users first in mid-operation, or the pool and feed first.
    /// </summary>
    private static async Task StopAsync(QueryMachine machine, TaskScope users, Machine host)
    {
        Random random = machine.Platform.Random.Get("stop");
        int way = random.Next(3);
        bool usersFirst = way < 2;
        if (way == 0)
        {
            machine.IsEnding = true;
            foreach (ScopedTask user in users.SnapshotAlive())
            {
                await user.Completion;
            }
        }

        if (usersFirst)
        {
            await users.StopAsync(StopTimeout);
        }

        await machine.Pools.StopAsync(random);
        await machine.Feeds.StopAsync();
        if (!usersFirst)
        {
            await users.StopAsync(StopTimeout);

            // A host may have opened a new pool or feed meanwhile.
            await machine.Pools.StopAsync(random);
            await machine.Feeds.StopAsync();
        }

        machine.Recall.Judge(machine);
        machine.RecallOfOne.Judge(machine);
        host.Disk.Faults = DiskFaultOptions.None;
        await machine.Graph.StopAsync();
    }
}
