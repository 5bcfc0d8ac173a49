using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Fanout;
using SimGraph.Replication.Client;
using SimGraph.Replication.Fanout.Forwarding;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>Increments its counters concurrently through one client: an ordinary TCP client, or one that forwards over ZeroMQ.</summary>
internal sealed class CounterWriter(
    World world, Machine machine, ClusterRun run, ClientOptions? client, ForwardingOptions? forwarding, WriterHistory[] histories)
    : IMachineProgram
{
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(10);

    private readonly OperationTimes _times = new(
        run.Cluster, machine, client?.RequestLimit ?? forwarding!.ReplyLimit,
        refusingMembers: forwarding is not null && run.Plan.Replicas!.FirstRefusesForwards ? 1 : 0, callers: histories.Length);

    public Machine Machine => machine;

    public long Acknowledged => histories.Sum(static history => history.Acknowledged);

    private FanoutPlan Plan => run.Plan.Replicas!;

    public void Boot() => machine.Boot(RunAsync);

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        GraphClient? direct = client is null ? null : new GraphClient(platform, client);
        ForwardingClient? forwarder = forwarding is null ? null : new ForwardingClient(platform, forwarding);
        Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write = direct is not null ? direct.WriteAsync : forwarder!.WriteAsync;
        try
        {
            await Join.AllAsync([.. histories.Select(history => IncrementAsync(platform, write, history, stop))]);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The workload has ended.
        }

        if (direct is not null)
        {
            await direct.StopAsync();
        }

        if (forwarder is not null)
        {
            await HostedPrograms.StopAsync(forwarder.StopAsync, platform.Random.Get("program.stop"));
        }
    }

    private async Task IncrementAsync(
        IPlatform platform, Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write, WriterHistory history, CancellationToken stop)
    {
        await SetUpAsync(platform, write, history, stop);
        Random random = platform.Random.Get("workload");
        while (true)
        {
            await platform.Clock.DelayAsync((Plan.ThinkTimeMax * random.NextDouble()) + run.ExtraPause, stop);
            history.Sent();

            // Commands vary in length, so that a response to a different command is detected.
            var increment = new IncrementNodeProperty(history.Node!.Value, WriterHistory.Key, 1);
            var nothing = new IncrementNodeProperty(history.Node.Value, WriterHistory.Key, 0);
            GraphCommand command = new([increment, .. Enumerable.Repeat(nothing, random.Next(2))]);
            (GraphOutcome? outcome, bool notApplied) = await TryAsync(platform, write, command, stop);
            if (outcome is not null)
            {
                history.Incremented(outcome.Results[0].Value);
            }
            else if (notApplied)
            {
                history.NotApplied();
            }
        }
    }

    private async Task SetUpAsync(
        IPlatform platform, Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write, WriterHistory history, CancellationToken stop)
    {
        while (history.Node is null)
        {
            stop.ThrowIfCancellationRequested();
            var create = new CreateNode(LabelSet.Of("counter"), PropertyMap.Empty);
            (GraphOutcome? created, _) = await TryAsync(
                platform, write, new GraphCommand([.. Enumerable.Repeat(create, 1 + Plan.Companions)]), stop);
            history.Node = created?.Results[0].Element;

            // A shared client refuses an operation at once if it has too many.
            await (created is null ? platform.Clock.DelayAsync(Plan.ThinkTimeMax, stop) : Task.CompletedTask);
        }
    }

    private async Task<(GraphOutcome? Outcome, bool NotApplied)> TryAsync(
        IPlatform platform, Func<GraphCommand, CancellationToken, Task<GraphOutcome>> write, GraphCommand command, CancellationToken stop)
    {
        string kind = client is null ? "forwards" : "writes";
        (TimeSpan begunAt, bool isServed) = (world.Now, false);
        try
        {
            Random random = platform.Random.Get("patience");
            bool isImpatient = random.Next(100) < Plan.ImpatiencePercent;
            TimeSpan patience = isImpatient ? Plan.ReplyLimit / (1 << random.Next(8)) : OperationTimeout;
            using var deadline = Deadline.After(platform.Clock, patience, stop);
            GraphOutcome outcome = await write(command, deadline.Token);
            world.Count($"fanout.{kind}");
            isServed = true;
            if (!outcome.IsApplied)
            {
                world.Fail(ViolationClass.Safety, "fanout.unexpected-error", $"{machine.Name}: '{command}' ended with {outcome}");
            }

            if (outcome.IsApplied && outcome.Results.Length != command.Operations.Length)
            {
                world.Fail(ViolationClass.Safety, "fanout.answer-of-another-write", $"{machine.Name}: '{command}' ended with {outcome}");
            }

            return (outcome, false);
        }
        catch (OutcomeUnknownException)
        {
            world.Count($"fanout.{kind}-unknown");
            return (null, false);
        }
        catch (Exception exception) when (exception is OperationCanceledException or TimeoutException
            || (exception is RequestRefusedException && histories.Length > forwarding?.OperationsMax))
        {
            world.Count($"fanout.{kind}-not-applied");
            return (null, true);
        }
        finally
        {
            _times.Ended(begunAt, isServed);
        }
    }
}
