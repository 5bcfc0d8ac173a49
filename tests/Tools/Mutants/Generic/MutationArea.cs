namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>A part of the system to mutate, with the scenarios and tests that cover it.</summary>
/// <param name="Assembly">The file name without its extension.</param>
/// <param name="Namespace">Includes nested namespaces, except those that belong to a more specific area.</param>
/// <param name="Scenarios">Explored in this order, sharing the time. Empty for code that only real processes run.</param>
/// <param name="Tests">
/// Namespaces under <c>SimGraph.Tests</c>, in the order in which they are tried. A trailing star includes nested namespaces.
/// </param>
internal sealed record MutationArea(string Assembly, string Namespace, string[] Scenarios, string[] Tests)
{
    private const string Cluster = "SimGraph.Cluster";
    private const string Replication = "SimGraph.Replication";
    private const string Storage = "SimGraph.Storage";
    private const string Runtime = "SimGraph.Runtime";

    /// <summary>All of <c>system/</c>.</summary>
    public static IReadOnlyList<MutationArea> All { get; } =
    [
        new(Cluster, $"{Cluster}.Consensus", ["consensus", "cluster"], ["Cluster"]),
        new(Cluster, $"{Cluster}.Discovery", ["discovery", "cluster"], ["Cluster.Discovery", "Replication"]),
        new(Replication, Replication, ["cluster"], ["Replication*", "Stops.Node"]),
        new(Replication, $"{Replication}.StateMachine", ["cluster"], ["Replication*"]),
        new(Replication, $"{Replication}.Peers", ["cluster"], ["Replication", "Stops.Node"]),
        new(Replication, $"{Replication}.Discovery", ["discovery", "cluster"], ["Cluster.Discovery", "Replication", "Stops.Node"]),
        new(Replication, $"{Replication}.Client", ["cluster", "http"], ["Replication", "Stops.Clients"]),
        new(Replication, $"{Replication}.Wire", ["cluster"], ["Replication*"]),
        new(Replication, $"{Replication}.Folder", ["cluster"], ["Replication*"]),
        new(Replication, $"{Replication}.Backup", ["backup"], ["Replication.Backup", "Replication", "Stops.Copies"]),
        new(Replication, $"{Replication}.Fanout", ["fanout"], ["Replication.Fanout", "Replication", "Stops.Copies"]),
        new(Storage, Storage, ["storage-wal", "cluster"], ["Storage.WriteAhead", "Storage", "Stops.Storage"]),
        new(Storage, $"{Storage}.Lsm", ["storage-lsm", "storage-kv"], ["Storage.Lsm", "Storage", "Stops.Storage"]),
        new(Storage, $"{Storage}.Graph", ["storage-graph", "http"], ["Storage.Graph", "Storage"]),
        new(Storage, $"{Storage}.Audit", ["storage-audit"], ["Storage.Audit", "Storage", "Stops.Storage"]),
        new(Runtime, Runtime, ["primitives", "cluster"], ["Runtime*", "Conformance*", "Stops*"]),
        new(Runtime, $"{Runtime}.Tasks", ["primitives", "query", "cluster"], ["Runtime*", "Conformance*", "Stops*"]),
        new(Runtime, $"{Runtime}.Concurrency", ["primitives", "query", "cluster"], ["Runtime*", "Conformance*", "Stops*"]),
        new(Runtime, $"{Runtime}.Production", [], ["Runtime*", "Conformance*"]),
        new("SimGraph.Query", "SimGraph.Query", ["query", "http"], ["Query*", "Http*", "Stops.Queries"]),
        new("SimGraph.Http", "SimGraph.Http", ["http"], ["Http*", "Stops.Queries", "Server"]),
        new("SimGraph.Transfer", "SimGraph.Transfer", ["http"], ["Transfer", "Http*", "Server"]),
        new("SimGraph.ZeroMq", "SimGraph.ZeroMq", [], ["ZeroMq", "Conformance*"]),
        new("simgraph-server", "SimGraph.Server", [], ["Server"]),
    ];

    /// <summary>The parts that scenarios run.</summary>
    public static IReadOnlyList<MutationArea> Simulated { get; } = [.. All.Where(static area => area.Scenarios.Length > 0)];

    /// <summary>The area of a namespace; null for one outside of the system, such as those that the compiler adds.</summary>
    public static MutationArea? Of(string typeNamespace) => All
        .Where(area => typeNamespace == area.Namespace || typeNamespace.StartsWith($"{area.Namespace}.", StringComparison.Ordinal))
        .MaxBy(static area => area.Namespace.Length);
}
