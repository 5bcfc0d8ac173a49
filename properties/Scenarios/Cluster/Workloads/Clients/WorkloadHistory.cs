using SimGraph.Properties.Linearizability.Models;
using SimGraph.Properties.Tracing;
using SimGraph.Query;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Storage.Graph;

namespace SimGraph.Properties.Cluster.Workloads.Clients;

/// <summary>The histories of all clients, and the audit of the final graph.</summary>
internal sealed class WorkloadHistory
{
    public const string OwnerKey = "owner";
    public const string NumberKey = "number";
    public const string CounterKey = "count";
    public const string RegisterKey = "register";
    public const string LoadKey = "load";
    public const string ItemLabel = "item";
    public const string OwnsType = "owns";

    private readonly World _world;

    public WorkloadHistory(World world, int counters, int clients)
    {
        _world = world;
        Roots = new ElementId?[clients];
        Accepted = new AcceptedWrites(world);
        Clients = new ClientHistory(Accepted, world);
        Counters =
        [
            .. Enumerable.Range(0, counters).Select(number =>
                new CounterHistory(world, () => GraphText.Property(CounterNodes[number], CounterKey), Clients)),
        ];
        Registers =
        [
            .. Enumerable.Range(0, clients).Select(number =>
                new RegisterHistory(world, () => GraphText.Property(Roots[number]!.Value, RegisterKey))),
        ];
        Items = [.. Enumerable.Range(0, clients).Select(number => new ItemHistory(world, number, Clients))];
    }

    /// <summary>The calls and results of all clients, for the linearizability checker.</summary>
    public ClientHistory Clients { get; }

    /// <summary>Writes that were acknowledged before they were replicated.</summary>
    public AcceptedWrites Accepted { get; }

    public IReadOnlyList<CounterHistory> Counters { get; }

    public IReadOnlyList<RegisterHistory> Registers { get; }

    public IReadOnlyList<ItemHistory> Items { get; }

    /// <summary>The graph node of each counter; empty until they are created.</summary>
    public IReadOnlyList<ElementId> CounterNodes { get; set; } = [];

    /// <summary>The graph node of each client, which holds its register and owns its items; null until it is created.</summary>
    public ElementId?[] Roots { get; }

    public static GraphAction OnCounter(GraphActionKind kind, int counter) => new(kind, $"counter{counter}", CounterKey);

    public static GraphAction OnRegister(GraphActionKind kind, int client) => new(kind, RootName(client), RegisterKey);

    public static string RootName(int client) => $"client{client + 1}";

    public static string ItemName(int client, int item) => $"client{client + 1}/{item}";

    /// <summary>Checks a final graph against everything that was acknowledged, refused or left unknown.</summary>
    public async Task AuditAsync(GraphView graph, CancellationToken cancellationToken)
    {
        for (int i = 0; i < CounterNodes.Count; i++)
        {
            long count = NumberOf(await FindAsync(graph, CounterNodes[i], cancellationToken), CounterKey);
            Record(OnCounter(GraphActionKind.Get, i), count);
            Counters[i].Audit(count);
        }

        for (int i = 0; i < Roots.Length; i++)
        {
            if (Roots[i] is { } root)
            {
                long value = NumberOf(await FindAsync(graph, root, cancellationToken), RegisterKey);
                Record(OnRegister(GraphActionKind.Get, i), value);
                Registers[i].Audit(value);
            }
        }

        await AuditItemsAsync(graph, cancellationToken);
    }

    /// <summary>Records the final state as reads by an additional client.</summary>
    private void Record(GraphAction read, long number) => Clients.Return(Clients.Call(Roots.Length + 1, read), read.Answered(number));

    private static long NumberOf(GraphNode? node, string key) =>
        node is not null && node.Properties.TryGet(key, out PropertyValue value) ? value.AsInt64() : 0;

    private static async Task<GraphNode?> FindAsync(GraphView graph, ElementId node, CancellationToken cancellationToken) =>
        ((NodeAnswer)await graph.AskAsync(new GetNode(node), cancellationToken)).Node;

    private static async Task<SortedSet<ElementId>> OwnedByAsync(GraphView graph, ElementId root, CancellationToken cancellationToken)
    {
        var owned = new SortedSet<ElementId>();
        ElementId last = default;
        while (true)
        {
            var page = (NeighboursAnswer)await graph.AskAsync(
                new Neighbours(root, EdgeDirection.Outgoing, OwnsType, last), cancellationToken);
            foreach (Neighbour neighbour in page.Neighbours)
            {
                owned.Add(neighbour.Node);
                last = neighbour.Edge;
            }

            if (!page.More)
            {
                return owned;
            }
        }
    }

    private async Task AuditItemsAsync(GraphView graph, CancellationToken cancellationToken)
    {
        var owned = new SortedSet<ElementId>?[Roots.Length];
        for (int client = 0; client < Roots.Length; client++)
        {
            owned[client] = Roots[client] is { } root ? await OwnedByAsync(graph, root, cancellationToken) : null;
            if (owned[client] is { } items)
            {
                Clients.Return(Clients.Call(Roots.Length + 1, new GraphAction(GraphActionKind.Neighbours, RootName(client))), [.. items]);
            }
        }

        List<(int, ElementId)>[] found = [.. Roots.Select(static _ => new List<(int, ElementId)>())];
        ElementId last = default;
        for (bool more = true; more;)
        {
            var page = (ElementsAnswer)await graph.AskAsync(new FindByLabel(ItemLabel, last), cancellationToken);
            foreach (ElementId id in page.Elements)
            {
                last = id;
                GraphNode? node = await FindAsync(graph, id, cancellationToken);
                long client = NumberOf(node, OwnerKey);
                long number = NumberOf(node, NumberKey);
                if (client < 0 || client >= found.Length)
                {
                    _world.Fail(
                        ViolationClass.Safety, "history.invented", $"item {number} is there, and its owner would be client {client + 1}");
                    return;
                }

                found[client].Add(((int)number, id));
                Clients.Name(id, ItemName((int)client, (int)number));
                if (owned[client] is { } edges && !edges.Remove(id))
                {
                    _world.Fail(
                        ViolationClass.Safety, "history.half-applied", $"item {number} of client {client + 1} is there without its edge");
                }
            }

            more = page.More;
        }

        for (int client = 0; client < Roots.Length; client++)
        {
            if (owned[client] is not { } edges)
            {
                continue;
            }

            if (edges.Count > 0)
            {
                _world.Fail(
                    ViolationClass.Safety, "history.half-applied", $"client {client + 1} owns {edges.Count} edges without an item");
            }

            Items[client].Audit(found[client]);
        }
    }
}
