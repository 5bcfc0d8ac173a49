// A client. It runs one operation at a time, and records the results in the history. An operation ends as acknowledged,
// certainly not applied, or unknown.

using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Properties.Cluster.Plan;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.Properties.Tracing;
using SimGraph.Replication;
using SimGraph.Replication.Client;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Simulation.Trace;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

internal sealed partial class RecordingClient(
    World world, Machine machine, int number, ClusterPlan plan, ClientOptions client, WorkloadHistory history, OperationTimes times)
    : IAsyncDisposable
{
    private const int InitialNodeBytes = 4096;
    private static readonly TimeSpan SetUpPollInterval = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan HoldPollInterval = TimeSpan.FromMilliseconds(500);
    private readonly AsyncSignal _resumed = new();
    private GraphClient? _client;
    private IPlatform? _platform;
    private Random? _random;
    private Random? _acknowledgements;
    private Random? _sizes;
    private (TimeSpan At, long Acknowledged)? _healed;
    private long _accepted;

    /// <summary>The number of acknowledged operations.</summary>
    public long Acknowledged { get; private set; }

    /// <summary>The number of operations that were acknowledged, or accepted as asynchronous writes.</summary>
    public long Answered => Acknowledged + _accepted;

    /// <summary>False while the client waits for <see cref="Resume"/>, or for another client's setup.</summary>
    public bool HasWork { get; private set; } = true;

    /// <summary>Whether its writes wait for a quorum where the plan has them wait for all members.</summary>
    public bool AvoidsAll { get; set; }

    /// <summary>While this is true, the client starts no new operation.</summary>
    public bool IsHeld { get; set; }

    /// <summary>Runs operations until it is stopped, and then abandons the current one.</summary>
    public async Task RunAsync(IPlatform platform, SharedConnections? shared, CancellationToken stop)
    {
        _platform = platform;
        _random = platform.Random.Get("workload");
        _acknowledgements = platform.Random.Get("workload.acknowledgement");
        _sizes = plan.Sizes is null ? null : platform.Random.Get("workload.size");
        _client = shared?.CreateClient() ?? new GraphClient(platform, client);
        try
        {
            await SetUpAsync(stop);
            for (long done = 0; !stop.IsCancellationRequested; done++)
            {
                if (done == plan.Clients.OperationsMax)
                {
                    HasWork = false;
                    await _resumed.WaitAsync(stop);
                    HasWork = true;
                }

                while (IsHeld)
                {
                    await platform.Clock.DelayAsync(HoldPollInterval, stop);
                }

                (long answered, long acknowledged) = (Answered, Acknowledged);
                await StepAsync(stop);
                if (plan.Clients.ThinkTimeMax > TimeSpan.Zero)
                {
                    await platform.Clock.DelayAsync(NextThinkTime(), stop);
                }

                // A client that has recovered slows down. Otherwise it writes at full speed for as long as another client is stuck, and
                // that violation can take minutes of CPU time. Checks count only acknowledgements, so nothing else earns such a pause.
                if (_healed is { } healed && Acknowledged >= healed.Acknowledged + 2 && Acknowledged > acknowledged)
                {
                    await platform.Clock.DelayAsync((world.Now - healed.At) / 16, stop);
                }

                await platform.Clock.DelayAsync(Answered > answered ? world.Hold.Duration / 16 : TimeSpan.Zero, stop);
            }
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The end of the workload.
        }

        await DisposeAsync();
    }

    /// <summary>Lets the client continue beyond <see cref="ClientPlan.OperationsMax"/>.</summary>
    public void Resume()
    {
        _healed = (world.Now, Acknowledged);
        _resumed.Set();
    }

    public async ValueTask DisposeAsync()
    {
        if (_client is not null)
        {
            await _client.StopAsync();
        }
    }

    /// <summary>The pauses of clients that share a process end together.</summary>
    private TimeSpan NextThinkTime()
    {
        long period = Math.Max(1, plan.Clients.ThinkTimeMax.Ticks / 2);
        return plan.Clients.PerProcess > 1 ? TimeSpan.FromTicks(period - (_platform!.Clock.Elapsed().Ticks % period))
            : plan.Clients.ThinkTimeMax * _random!.NextDouble();
    }

    private async Task SetUpAsync(CancellationToken stop)
    {
        if (number == 0)
        {
            var create = new GraphOperation[history.Counters.Count];
            Array.Fill(create, new CreateNode(LabelSet.Of("counter"), PropertyMap.Empty));
            GraphOutcome counters = await UntilDoneAsync(new GraphCommand(create), stop);
            history.CounterNodes = [.. counters.Results.Select(result => result.Element)];
        }

        for (int written = 0; number == 0 && written < plan.Clients.InitialStateBytes; written += InitialNodeBytes)
        {
            PropertyMap data = PropertyMap.Of((WorkloadHistory.LoadKey, PropertyValue.FromBytes(new byte[InitialNodeBytes])));
            await UntilDoneAsync(new GraphCommand(new CreateNode(LabelSet.Of("data"), data)), stop);
        }

        GraphOutcome root = await UntilDoneAsync(new GraphCommand(new CreateNode(LabelSet.Of("root"), PropertyMap.Empty)), stop);
        history.Roots[number] = root.Results[0].Element;
        while (!(HasWork = history.CounterNodes.Count > 0))
        {
            await _platform!.Clock.DelayAsync(SetUpPollInterval, stop);
        }
    }

    private async Task<GraphOutcome> UntilDoneAsync(GraphCommand command, CancellationToken stop)
    {
        while (true)
        {
            stop.ThrowIfCancellationRequested();
            if (await WriteAsync(command, action: null, stop) is { Outcome: { } outcome })
            {
                return outcome;
            }
        }
    }

    private Task StepAsync(CancellationToken stop)
    {
        int choice = _random!.Next(100);
        bool onlyReads = number >= plan.Clients.Count - plan.Clients.Readers;
        if (choice < plan.Clients.ReadPercent || onlyReads)
        {
            // A client that only reads has no items.
            return (choice % (onlyReads ? 2 : 3)) switch
            {
                0 => ReadCounterAsync(_random.Next(history.Counters.Count), stop),
                1 => ReadRegisterAsync(_random.Next(history.Registers.Count), stop),
                _ => ReadItemsAsync(stop),
            };
        }

        return _random.Next(10) switch
        {
            < 4 => IncrementAsync(_random.Next(history.Counters.Count), stop),
            < 6 => WriteRegisterAsync(stop),
            < 9 => CreateItemAsync(stop),
            _ => history.Items[number].PresentCount > 0 ? DeleteItemAsync(stop) : CreateItemAsync(stop),
        };
    }

    private async Task IncrementAsync(int counter, CancellationToken stop)
    {
        CounterHistory counterHistory = history.Counters[counter];
        Sighting floor = counterHistory.Begin();
        counterHistory.Sent();
        WriteResult result = await WriteAsync(
            new GraphCommand(new IncrementNodeProperty(history.CounterNodes[counter], WorkloadHistory.CounterKey, 1)),
            WorkloadHistory.OnCounter(GraphActionKind.Add, counter) with { Argument = 1 },
            stop);
        if (result.Outcome is { } outcome)
        {
            counterHistory.Incremented(machine, floor, outcome.Results[0].Value);
        }
        else if (result.IsCertainlyNotApplied)
        {
            counterHistory.NotApplied();
        }
    }

    private async Task WriteRegisterAsync(CancellationToken stop)
    {
        RegisterHistory register = history.Registers[number];
        long value = register.Next();
        WriteResult result = await WriteAsync(
            new GraphCommand(
                [.. NextLoad(),
                new SetNodeProperty(history.Roots[number]!.Value, WorkloadHistory.RegisterKey, PropertyValue.From(value))]),
            WorkloadHistory.OnRegister(GraphActionKind.Set, number) with { Argument = value },
            stop);
        if (result.Outcome is not null)
        {
            register.Saw(machine, default, value);
        }
    }

    /// <summary>Occasionally returns operations that make a command large without growing the state.</summary>
    private IEnumerable<GraphOperation> NextLoad()
    {
        if (plan.Sizes is not { } sizes || _sizes!.Next(100) >= sizes.LargePercent)
        {
            yield break;
        }

        _platform!.Probes.Reachable(ClusterProbes.LargeCommand);
        ElementId root = history.Roots[number]!.Value;
        int bytes = (sizes.LargeBytes / 2) + _sizes.Next(sizes.LargeBytes / 2);
        for (int left = bytes; left > 0; left -= GraphLimits.ValueBytesMax)
        {
            yield return new SetNodeProperty(
                root, WorkloadHistory.LoadKey, PropertyValue.FromBytes(new byte[Math.Min(left, GraphLimits.ValueBytesMax)]));
        }

        yield return new SetNodeProperty(root, WorkloadHistory.LoadKey, PropertyValue.From((long)bytes));
    }

    private async Task CreateItemAsync(CancellationToken stop)
    {
        ItemHistory items = history.Items[number];
        int item = items.BeginCreate();
        PropertyMap properties = PropertyMap.Of(
            (WorkloadHistory.OwnerKey, PropertyValue.From((long)number)), (WorkloadHistory.NumberKey, PropertyValue.From((long)item)));
        WriteResult result = await WriteAsync(
            new GraphCommand(
                new CreateNode(LabelSet.Of(WorkloadHistory.ItemLabel), properties),
                new CreateEdge(history.Roots[number]!.Value, ElementReference.CreatedBy(0), WorkloadHistory.OwnsType, PropertyMap.Empty)),
            new GraphAction(GraphActionKind.Create, WorkloadHistory.ItemName(number, item)) { Other = WorkloadHistory.RootName(number) },
            stop);
        if (result.Outcome is { } outcome)
        {
            history.Clients.Name(outcome.Results[0].Element, WorkloadHistory.ItemName(number, item));
            items.Created(item, outcome.Results[0].Element);
        }
        else if (result.IsCertainlyNotApplied)
        {
            items.NotCreated(item);
        }
    }

    private async Task DeleteItemAsync(CancellationToken stop)
    {
        ItemHistory items = history.Items[number];
        (int item, ElementId node) = items.BeginDelete(_random!.Next(items.PresentCount));
        WriteResult result = await WriteAsync(
            new GraphCommand(new DeleteNode(node)), new GraphAction(GraphActionKind.Delete, WorkloadHistory.ItemName(number, item)), stop);
        if (result.Outcome is not null)
        {
            items.Deleted(item);
        }
        else if (result.IsCertainlyNotApplied)
        {
            items.NotDeleted(item);
        }
    }

    private async Task ReadCounterAsync(int counter, CancellationToken stop)
    {
        Sighting floor = history.Counters[counter].Begin();
        if (await ReadNumberAsync(
            history.CounterNodes[counter], WorkloadHistory.OnCounter(GraphActionKind.Get, counter), stop) is { } value)
        {
            history.Counters[counter].Read(machine, floor, value);
        }
    }

    private async Task ReadRegisterAsync(int client, CancellationToken stop)
    {
        if (history.Roots[client] is not { } root)
        {
            return;
        }

        Sighting floor = history.Registers[client].Begin();
        if (await ReadNumberAsync(root, WorkloadHistory.OnRegister(GraphActionKind.Get, client), stop) is { } value)
        {
            history.Registers[client].Saw(machine, floor, value);
        }
    }

    private async Task<long?> ReadNumberAsync(ElementId node, GraphAction read, CancellationToken stop)
    {
        int operation = history.Clients.Call(number + 1, read);
        GraphAnswer? answer = await ReadAsync(new GetNode(node), stop);
        if (answer is null)
        {
            history.Clients.NotApplied(operation);
            return null;
        }

        if (answer is not NodeAnswer { Node: { } found })
        {
            world.Fail(
                ViolationClass.Safety, "history.acknowledged-write-lost",
                $"the creation of #{node} was acknowledged, but {machine.Name} reads: {GraphText.Of(answer)}");
            return null;
        }

        long seen = found.Properties.TryGet(read.Key, out PropertyValue value) ? value.AsInt64() : 0;
        history.Clients.Return(operation, read.Answered(seen));
        return seen;
    }

    private async Task ReadItemsAsync(CancellationToken stop)
    {
        ElementId root = history.Roots[number]!.Value;
        var nodes = new List<ElementId>();
        ElementId after = default;
        int pages = 0;
        int operation = history.Clients.Call(number + 1, new GraphAction(GraphActionKind.Neighbours, WorkloadHistory.RootName(number)));
        while (true)
        {
            GraphAnswer? answer = await ReadAsync(new Neighbours(root, EdgeDirection.Outgoing, WorkloadHistory.OwnsType, after), stop);
            pages++;
            if (answer is not NeighboursAnswer neighbours)
            {
                history.Clients.NotApplied(operation);
                return;
            }

            foreach (Neighbour neighbour in neighbours.Neighbours)
            {
                nodes.Add(neighbour.Node);
                after = neighbour.Edge;
            }

            if (!neighbours.More)
            {
                break;
            }
        }

        if (!Exemptions.PagedRead.AppliesIf(pages > 1, world))
        {
            history.Clients.Return(operation, nodes);
        }
        else
        {
            history.Clients.NotApplied(operation);
        }

        history.Items[number].CheckRead(nodes);
    }

    private void Note(GraphCommand command, GraphOutcome? outcome, string otherwise = "") => Note(!world.Trace.IsRecording ? null
        : $"{GraphText.Of(command)} {GraphText.Request(_client!.LastWrite.Session, _client.LastWrite.Request)}: "
            + (outcome is null ? otherwise : GraphText.Of(outcome, command)));

    private void Note(string? text) => world.Trace.Emit(TraceKind.Client, machine, Acknowledged, 0, text);
}
